package io.gossip.simulator.internal.invariant;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/** The invariants that every simulation checks. */
public final class Invariants {

	private Invariants() {
	}

	public static List<Invariant> standard(World world) {
		return List.of(new PacketsWithinBudget(world), new StepsAreBounded(), new PingsAreBounded(),
				new SelfIncarnationRises(), new OnlyTheOwnerRaises(), new IncarnationsNeverFall(world),
				new AccusationsAreFinal(), new AccusationsAreAnswered(), new PausesAreTolerated(), new EventsAreLegal(),
				new QueuesWithinLimits(world));
	}

	/** No packet is larger than the configured maximum. */
	public static final class PacketsWithinBudget implements Invariant {

		private final GossipConfig transport;

		public PacketsWithinBudget(World world) {
			this.transport = world.settings().config();
		}

		@Override
		public @Nullable String onSend(World world, Node sender, boolean datagram, byte[] buffer, int offset,
				int length) {
			int max = datagram ? this.transport.get(AdvancedSettings.MAX_DATAGRAM_SIZE)
					: this.transport.get(AdvancedSettings.MAX_FRAME_SIZE);
			if (length >= 1 && length <= max) {
				return null;
			}
			return sender.name() + " sends a " + ((datagram) ? "datagram" : "frame") + " of " + length
					+ " bytes; the limit is " + max;
		}

	}

	/**
	 * While a node handles one input, such as a packet or a timer, it sends a limited
	 * number of packets.
	 */
	public static final class StepsAreBounded implements Invariant {

		private static final int MAX_PACKETS = 256;

		private int packets;

		@Override
		public @Nullable String onSend(World world, Node sender, boolean datagram, byte[] buffer, int offset,
				int length) {
			return (++this.packets <= MAX_PACKETS) ? null
					: sender.name() + " sends more than " + MAX_PACKETS + " packets in one step";
		}

		@Override
		public @Nullable String afterStep(World world, Node node) {
			this.packets = 0;
			return null;
		}

	}

	/**
	 * Each time a node refutes a claim about itself, it uses a higher incarnation than
	 * the last time.
	 */
	static final class SelfIncarnationRises implements Invariant {

		@Override
		public @Nullable String afterStep(World world, Node node) {
			return world.statistics().takeViolation();
		}

	}

	/**
	 * Only a member itself can raise its incarnation. Therefore no other node may report
	 * a higher incarnation than the member ever had.
	 */
	static final class OnlyTheOwnerRaises implements Invariant {

		private final Map<Integer, Long> reached = new TreeMap<>();

		@Override
		public @Nullable String onEvent(World world, Node observer, ClusterEvent any) {
			if (!(any instanceof MemberEvent event)) {
				return null;
			}
			Node subject = world.node(event.member().id());
			if (subject == null) {
				return observer.name() + " knows " + event.member() + ", which is not part of this simulation";
			}
			if (event.incarnation() > reached(subject) && subject.isRunning()) {
				look(subject);
			}
			if (event.incarnation() <= reached(subject)) {
				return null;
			}
			return observer.name() + " holds " + subject.name() + " at incarnation " + event.incarnation()
					+ ", which it never had; its highest is " + reached(subject);
		}

		@Override
		public void beforeStop(World world, Node node) {
			look(node);
		}

		private long reached(Node node) {
			return this.reached.getOrDefault(node.index(), 0L);
		}

		private void look(Node node) {
			long own = node.view().find(node.id()).map(MemberStatus::incarnation).orElse(0L);
			this.reached.merge(node.index(), own, Math::max);
		}

	}

	/**
	 * While a node runs, the incarnation of each member in its view never falls, until
	 * nodes may have dropped tombstones. Because views are long, this is checked only
	 * once a second and only at a few nodes.
	 */
	static final class IncarnationsNeverFall implements Invariant {

		private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

		private static final int WATCHED = 4;

		private final int stride;

		private final long[][] seen = new long[WATCHED][0];

		private final int[] epochs = new int[WATCHED];

		private final long[] nextNanos = new long[WATCHED];

		private final long[] versions = new long[WATCHED];

		IncarnationsNeverFall(World world) {
			this.stride = Math.max(1, world.settings().nodes() / WATCHED);
		}

		@Override
		public @Nullable String afterStep(World world, Node node) {
			int watched = node.index() / this.stride;
			if (node.index() % this.stride != 0 || watched >= WATCHED || world.nowNanos() < this.nextNanos[watched]
					|| AccusationsAreFinal.mayHaveForgotten(world)) {
				return null;
			}
			this.nextNanos[watched] = world.nowNanos() + INTERVAL_NANOS;
			long version = node.view().version();
			if (this.epochs[watched] != node.epoch()) {
				this.epochs[watched] = node.epoch();
				Arrays.fill(this.seen[watched], 0);
			}
			else if (this.versions[watched] == version) {
				return null;
			}
			this.versions[watched] = version;
			return compare(world, node, watched);
		}

		private @Nullable String compare(World world, Node node, int watched) {
			if (this.seen[watched].length < world.nodes().size()) {
				this.seen[watched] = Arrays.copyOf(this.seen[watched], world.nodes().size());
			}
			for (MemberStatus status : node.view().all()) {
				Node subject = world.node(status.member().id());
				if (subject == null) {
					continue;
				}
				long before = this.seen[watched][subject.index()];
				if (status.incarnation() < before) {
					return node.name() + " held " + subject.name() + " at incarnation " + before + ", but now at "
							+ status.incarnation();
				}
				this.seen[watched][subject.index()] = status.incarnation();
			}
			return null;
		}

	}

	/**
	 * The rumors, suspicions and tombstones of a node stay within the configured limits.
	 */
	public static final class QueuesWithinLimits implements Invariant {

		private final GossipConfig limits;

		public QueuesWithinLimits(World world) {
			this.limits = world.settings().config();
		}

		@Override
		public @Nullable String afterStep(World world, Node node) {
			if (!node.isRunning()) {
				return null;
			}
			if (node.engine().rumorsQueued() > this.limits.get(AdvancedSettings.MAX_RUMORS)) {
				return node.name() + " queues " + node.engine().rumorsQueued() + " rumors; the limit is "
						+ this.limits.get(AdvancedSettings.MAX_RUMORS);
			}
			if (node.engine().suspicionsRunning() > this.limits.get(AdvancedSettings.MAX_SUSPICIONS)) {
				return node.name() + " runs " + node.engine().suspicionsRunning() + " suspicions; the limit is "
						+ this.limits.get(AdvancedSettings.MAX_SUSPICIONS);
			}
			int tombstones = node.engine().count(MemberState.FAILED) + node.engine().count(MemberState.LEFT);
			if (tombstones > this.limits.get(AdvancedSettings.MAX_TOMBSTONES)) {
				return node.name() + " keeps " + tombstones + " tombstones; the limit is "
						+ this.limits.get(AdvancedSettings.MAX_TOMBSTONES);
			}
			return null;
		}

	}

}
