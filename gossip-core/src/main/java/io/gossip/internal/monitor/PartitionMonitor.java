package io.gossip.internal.monitor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Zone;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.events.MembershipLog;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;

/**
 * Warns of what may be a network partition: several members have gone silent together, a
 * zone is unreachable, or this node is isolated. Divergence cannot show this, because the
 * members on one side agree with each other. Only the node thread calls the methods,
 * unless noted.
 */
public final class PartitionMonitor implements NodeListener {

	/** Members that stay silent for this long were probably lost with their hosts. */
	private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(10);

	/** One fault is noticed for all its victims within this many probe intervals. */
	private static final int TOGETHER_INTERVALS = 30;

	private static final String ADVICE = " If they are still running, check the network between the hosts.";

	private final Scheduler scheduler;

	private final Warnings warnings;

	private final MonitoredNode node;

	private final long intervalNanos;

	/** The members that have failed without being known to have ended. */
	private final Map<NodeId, Silence> silences = new LinkedHashMap<>();

	/** The zones about which there is a warning. */
	private final Set<Zone> zones = new LinkedHashSet<>();

	private final CoalescingTask checks;

	private volatile List<String> silentNames = List.of();

	private boolean isIsolated;

	private boolean isEnded;

	public PartitionMonitor(GossipConfig config, Scheduler scheduler, Warnings warnings, MonitoredNode node) {
		this.scheduler = scheduler;
		this.warnings = warnings;
		this.node = node;
		this.intervalNanos = config.get(Settings.PROBE_INTERVAL).toNanos();
		this.checks = CoalescingTask.delayed(scheduler, this.intervalNanos, this::check);
	}

	/**
	 * Returns the sorted names of the members that have gone silent together. Any thread
	 * may call this method.
	 */
	public List<String> silentNames() {
		return this.silentNames;
	}

	@Override
	public void onEvent(ClusterEvent event) {
		switch (event) {
			case MemberEvent.Failed failed when this.node.isCertificateRevoked(failed.member()) -> {
				// The silence of such a member says nothing about the network.
				this.silences.remove(failed.member().id());
			}
			case MemberEvent.Failed failed when !failed.processEnded() -> {
				long nowNanos = this.scheduler.nanoTime();
				long pauseNanos = TimeUnit.MILLISECONDS
					.toNanos(((MemberRecord) failed.member()).toleratedPauseMillis());
				this.silences.put(failed.member().id(), new Silence(failed.member(),
						nowNanos - Math.max(pauseNanos, failed.suspectedFor().toNanos()), nowNanos));
			}
			case MemberEvent.Joined joined -> this.silences.remove(joined.member().id());
			case NodeEvent.Isolated _, NodeEvent.Reconnected _ -> {
				// A node that cannot join has these events too, but that is no partition.
				this.isIsolated = this.node.isCutOff();
				warnOfIsolation();
			}
			default -> {
			}
		}
		if (!(event instanceof NodeEvent.PhaseChanged)) {
			checkSoon();
		}
	}

	/** Stops counting a member as silent that hung and was then killed. */
	@Override
	public void onFinding(Finding finding) {
		if (finding instanceof Finding.Ended ended) {
			this.silences.remove(ended.member().id());
			checkSoon();
		}
	}

	/** Waits for a moment, so that one log line names all members that fail together. */
	private void checkSoon() {
		boolean isNeeded = !this.silences.isEmpty() || !this.silentNames.isEmpty() || !this.zones.isEmpty()
				|| !this.node.view().unreachableZones().isEmpty();
		if (isNeeded) {
			this.checks.request();
		}
	}

	private void check() {
		if (this.isEnded) {
			return;
		}
		ClusterView current = this.node.view();
		List<Member> together = findSilentTogether(current);
		if (together.isEmpty() || this.isIsolated) {
			this.warnings.clear(Warning.PARTITION);
		}
		else {
			this.warnings.raise(Warning.PARTITION, describe(together) + ADVICE);
		}
		this.silentNames = Stream.concat(together.stream(), checkZones(current).stream())
			.map(Member::name)
			.sorted()
			.toList();
		if (!this.silences.isEmpty()) {
			checkSoon();
		}
	}

	private List<Member> findSilentTogether(ClusterView current) {
		long nowNanos = this.scheduler.nanoTime();
		// The view does not list a failed member whose address a successor has taken.
		Set<NodeId> failed = current.all()
			.stream()
			.filter((status) -> status.state() == MemberState.FAILED)
			.map((status) -> status.member().id())
			.collect(Collectors.toSet());
		this.silences.values()
			.removeIf((each) -> nowNanos - each.failedNanos >= WARNING_NANOS || !failed.contains(each.member.id()));
		List<Silence> sorted = this.silences.values()
			.stream()
			.sorted(Comparator.comparingLong((each) -> each.sinceNanos - nowNanos))
			.toList();
		return IntStream.range(0, sorted.size())
			.filter((i) -> areTogether(sorted, i - 1) || areTogether(sorted, i))
			.mapToObj((i) -> sorted.get(i).member)
			.toList();
	}

	/** Returns whether the silence at an index and the next one began together. */
	private boolean areTogether(List<Silence> sorted, int index) {
		return index >= 0 && index + 1 < sorted.size() && sorted.get(index + 1).sinceNanos
				- sorted.get(index).sinceNanos <= TOGETHER_INTERVALS * this.intervalNanos;
	}

	/** Warns of unreachable zones until their members have failed, and returns those. */
	private List<Member> checkZones(ClusterView current) {
		List<Member> silent = new ArrayList<>();
		this.zones.addAll(current.unreachableZones());
		for (Zone zone : List.copyOf(this.zones)) {
			List<Member> members = current.unreachableZones().contains(zone)
					? current.members().stream().filter((member) -> member.zone().equals(zone)).toList() : List.of();
			if (members.isEmpty()) {
				this.warnings.clear(Warning.ZONE_UNREACHABLE, zone.name());
				this.zones.remove(zone);
			}
			else {
				this.warnings.raise(Warning.ZONE_UNREACHABLE, zone.name(),
						"Zone '" + zone + "' is unreachable: " + describe(members) + ADVICE);
			}
			silent.addAll(members);
		}
		return silent;
	}

	private static String describe(List<Member> members) {
		return MembershipLog.namesOf(members) + " went silent" + ((members.size() > 1) ? " together" : "")
				+ ", which may be a network partition.";
	}

	private void warnOfIsolation() {
		if (!this.isIsolated) {
			this.warnings.clear(Warning.ISOLATED);
		}
		else if (!this.isEnded) {
			this.warnings.raise(Warning.ISOLATED, "This node is isolated: all other members went silent, which may be a"
					+ " network partition. If they are still running, check the network of this host.");
		}
	}

	/** Stops warning when this node no longer takes part in the cluster. */
	@Override
	public void beforePhase(NodePhase phase) {
		if (phase == NodePhase.LEFT || phase == NodePhase.STOPPED || phase == NodePhase.BROKEN) {
			this.isEnded = true;
			this.silentNames = List.of();
		}
	}

	/**
	 * A member that has failed by going silent.
	 *
	 * @param member the member
	 * @param sinceNanos roughly when it stopped answering
	 * @param failedNanos when it was declared failed
	 */
	private record Silence(Member member, long sinceNanos, long failedNanos) {
	}

}
