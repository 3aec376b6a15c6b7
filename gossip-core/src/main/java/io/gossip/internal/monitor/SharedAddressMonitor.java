package io.gossip.internal.monitor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodePhase;
import io.gossip.internal.events.MembershipLog;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;

/**
 * Finds running members that advertise the same address. After a restart, the view has
 * two members at one address for a while, so they count only if both are heard after they
 * have been seen together. Only the node thread calls the methods.
 */
public final class SharedAddressMonitor implements NodeListener {

	private static final long DELAY_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * Members that cannot be reached keep failing and coming back, but not this slowly.
	 */
	private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final Scheduler scheduler;

	private final Warnings warnings;

	private final MonitoredNode node;

	private final CoalescingTask comparison;

	private Map<Address, Clash> clashes = Map.of();

	public SharedAddressMonitor(Scheduler scheduler, Warnings warnings, MonitoredNode node) {
		this.scheduler = scheduler;
		this.comparison = CoalescingTask.delayed(scheduler, DELAY_NANOS, this::compare);
		this.warnings = warnings;
		this.node = node;
	}

	@Override
	public void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent.Joined || (event instanceof MemberEvent.Updated update
				&& !update.previous().address().equals(update.member().address()))) {
			this.comparison.request();
		}
	}

	private void compare() {
		if (this.node.phase() == NodePhase.STOPPED || this.node.phase() == NodePhase.BROKEN) {
			return;
		}
		long nowNanos = this.scheduler.nanoTime();
		Map<Address, List<Member>> byAddress = new LinkedHashMap<>();
		for (MemberStatus status : this.node.view().all()) {
			Member member = status.member();
			if (status.state().isLive() || (status.state() == MemberState.FAILED
					&& this.node.hasHeardSince(member, nowNanos - SILENCE_NANOS))) {
				byAddress.computeIfAbsent(member.address(), (address) -> new ArrayList<>(1)).add(member);
			}
		}
		Map<Address, Clash> found = new LinkedHashMap<>();
		byAddress.values().removeIf((members) -> members.size() < 2);
		byAddress.forEach((address, members) -> {
			Clash known = this.clashes.get(address);
			Clash clash = (known != null && known.members.containsAll(members)) ? known : new Clash(members, nowNanos);
			List<Member> running = members.stream()
				.filter((member) -> member.equals(this.node.self())
						|| this.node.hasHeardSince(member, clash.sinceNanos))
				.toList();
			if (running.size() > 1) {
				warn(address, running);
			}
			found.put(address, clash);
		});
		this.clashes = found;
		if (!found.isEmpty()) {
			this.comparison.request();
		}
	}

	private void warn(Address address, List<Member> members) {
		this.warnings.raise(Warning.SHARED_ADDRESS,
				members.size() + " running members advertise the same address " + address + " ("
						+ MembershipLog.namesOf(members)
						+ "), so they cannot all be reached. They probably run in containers on different hosts. Set"
						+ " gossip.transport.advertise-address on each to an address that the others can reach.");
	}

	private record Clash(List<Member> members, long sinceNanos) {
	}

}
