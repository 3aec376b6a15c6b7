package io.gossip.internal.feature.ownership;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.internal.feature.jobs.JobRecordTable;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;

/**
 * Copies the records of jobs to <em>backups</em>, which are members of other services,
 * and serves as a backup itself. The records thus survive while all instances of their
 * service are down or have no jobs. Only the node thread calls the methods.
 */
final class JobRecordBackups {

	private static final int BACKUPS = 3;

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final OwnershipNode node;

	private final ReportChannel channel;

	private final JobRecordTable recordTable;

	private final BooleanSupplier isMember;

	/** The copies that other members have confirmed. */
	private final Set<Copy> confirmed = new LinkedHashSet<>();

	private final CoalescingTask retry;

	/** The copies that other members should have, all of which have been sent. */
	private Set<Copy> wanted = Set.of();

	JobRecordBackups(Scheduler scheduler, OwnershipNode node, ReportChannel channel, JobRecordTable recordTable,
			BooleanSupplier isMember) {
		this.node = node;
		this.channel = channel;
		this.recordTable = recordTable;
		this.isMember = isMember;
		this.retry = CoalescingTask.delayed(scheduler, RETRY_NANOS, this::repeat);
	}

	/** Returns the members of other services that keep the records of a service. */
	static List<Member> of(ClusterView view, String service) {
		long hash = KeyOwner.hash(service);
		TreeMap<Long, Member> best = new TreeMap<>();
		// The score rules out almost every member, and needs only its id.
		view.forEachMember((id) -> best.size() < BACKUPS || KeyOwner.score(hash, id) > best.firstKey(), (member) -> {
			if (isReachable(view, member) && !KeyOwner.serviceOf(member).equals(service)) {
				best.put(KeyOwner.score(hash, member.id().value()), member);
			}
			if (best.size() > BACKUPS) {
				best.pollFirstEntry();
			}
		});
		return List.copyOf(best.descendingMap().values());
	}

	/**
	 * Answers a report about another service or a copy, whose records have been merged.
	 */
	void onReport(ReportChannel.Delivery delivery) {
		OwnershipReport report = delivery.report();
		if (report.wantsReply()) {
			boolean isNew = report.base() == 0 && !report.isCopy();
			// With this base, the answer is applied even after a forged one with a huge
			// version.
			this.channel.send(delivery.sender(), delivery.relay(),
					new OwnershipReport(report.service(), report.version(), report.confirmed(), report.version(), false,
							null, isNew ? this.recordTable.all(report.service()) : List.of()));
		}
		else if (report.isCopy() && this.recordTable.services().contains(report.service())) {
			this.confirmed.add(Copy.of(report.service(), delivery.sender()));
		}
	}

	/**
	 * Copies the records to the instances and backups of their service. It does so even
	 * while an instance seems to run, which may just have vanished.
	 */
	void passOn() {
		Set<Copy> sent = this.wanted;
		this.wanted = new LinkedHashSet<>();
		for (String service : this.recordTable.services()) {
			for (Member keeper : findKeepers(service)) {
				Copy copy = Copy.of(service, keeper);
				this.wanted.add(copy);
				if (!sent.contains(copy) && !this.confirmed.contains(copy)) {
					this.channel.send(keeper, null,
							new OwnershipReport(service, 0, 0, 0, true, null, this.recordTable.all(service)));
					this.retry.request();
				}
			}
		}
		this.confirmed.retainAll(this.wanted);
	}

	/** Sends the copies again that have not been confirmed. */
	void repeat() {
		if (this.isMember.getAsBoolean()) {
			this.wanted = Set.of();
			passOn();
		}
	}

	/** Returns whether all members have confirmed their copies. */
	boolean hasPassedOn() {
		return this.confirmed.containsAll(this.wanted);
	}

	private List<Member> findKeepers(String service) {
		ClusterView view = this.node.view();
		return Stream.concat(view.membersOf(service).stream().map(MemberStatus::member), of(view, service).stream())
			.filter((member) -> isReachable(view, member) && !member.equals(this.node.self()))
			.toList();
	}

	private static boolean isReachable(ClusterView view, Member member) {
		return !view.unreachableZones().contains(member.zone());
	}

	private record Copy(String service, NodeId keeper, int startId) {

		static Copy of(String service, Member keeper) {
			return new Copy(service, keeper.id(), keeper.startId());
		}

	}

}
