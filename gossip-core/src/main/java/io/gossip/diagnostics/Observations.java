package io.gossip.diagnostics;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import io.gossip.NodeId;
import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of what a node has observed about other members, beyond its view.
 */
public final class Observations {

	/**
	 * The observations of a node that is not running.
	 * @hidden
	 */
	@Internal
	public static final Observations NONE = new Observations(Map.of(), Map.of(), List.of(), Map.of(), null, List.of());

	private final Map<NodeId, Duration> stateAges;

	private final Map<NodeId, List<NodeId>> accusers;

	private final List<HeardView> heard;

	private final Map<Zone, Duration> roundTrips;

	private final @Nullable UpdateAges updateAges;

	private final List<NodeId> tcpFails;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public Observations(Map<NodeId, Duration> stateAges, Map<NodeId, List<NodeId>> accusers, List<HeardView> heard,
			Map<Zone, Duration> roundTrips, @Nullable UpdateAges updateAges, List<NodeId> tcpFails) {
		this.stateAges = stateAges;
		this.accusers = accusers;
		this.heard = heard;
		this.roundTrips = roundTrips;
		this.updateAges = updateAges;
		this.tcpFails = tcpFails;
	}

	/** Returns how long each known member has been in its current state. */
	@JsonProperty
	public Map<NodeId, Duration> stateAges() {
		return this.stateAges;
	}

	/**
	 * Returns, for each suspected member, the members whose probes it did not answer,
	 * starting with the first accuser.
	 */
	@JsonProperty
	public Map<NodeId, List<NodeId>> accusers() {
		return this.accusers;
	}

	/**
	 * Returns the latest view hash of each member that sent one recently, newest first.
	 */
	@JsonProperty
	public List<HeardView> heard() {
		return this.heard;
	}

	/** Returns the mean round-trip time of pings to the members of each zone. */
	@JsonProperty
	public Map<Zone, Duration> roundTrips() {
		return this.roundTrips;
	}

	/**
	 * Returns how long recent updates took to reach this node, or null if there were
	 * none.
	 */
	@JsonProperty
	public @Nullable UpdateAges updateAges() {
		return this.updateAges;
	}

	/**
	 * Returns the live members to which connections from this node fail or stall, as its
	 * warning says.
	 */
	@JsonProperty
	public List<NodeId> tcpFails() {
		return this.tcpFails;
	}

	@Override
	public String toString() {
		return "Observations[stateAges=" + this.stateAges + ", accusers=" + this.accusers + ", heard=" + this.heard
				+ ", roundTrips=" + this.roundTrips + ", updateAges=" + this.updateAges + ", tcpFails=" + this.tcpFails
				+ "]";
	}

	/**
	 * The latest view hash received from a member. Nodes that see the same live members
	 * have the same view hash.
	 */
	public static final class HeardView {

		private final NodeId member;

		private final long viewHash;

		private final boolean divergent;

		private final Duration ago;

		/**
		 * Only the library creates this type.
		 * @hidden
		 */
		@Internal
		public HeardView(NodeId member, long viewHash, boolean divergent, Duration ago) {
			this.member = member;
			this.viewHash = viewHash;
			this.divergent = divergent;
			this.ago = ago;
		}

		/** Returns the member that sent the view hash. */
		@JsonProperty
		public NodeId member() {
			return this.member;
		}

		/** Returns the view hash. */
		@JsonProperty
		public long viewHash() {
			return this.viewHash;
		}

		/**
		 * Returns whether the member counts towards the divergence: the hash is recent,
		 * and differs from those that this node has had in the five seconds before it
		 * arrived.
		 */
		@JsonProperty
		public boolean divergent() {
			return this.divergent;
		}

		/** Returns the time since this node received the view hash. */
		@JsonProperty
		public Duration ago() {
			return this.ago;
		}

		@Override
		public String toString() {
			return "HeardView[member=" + this.member + ", viewHash=" + this.viewHash + ", divergent=" + this.divergent
					+ ", ago=" + this.ago + "]";
		}

	}

	/** How long membership updates took to reach this node. */
	public static final class UpdateAges {

		private final Duration median;

		private final Duration slow;

		/**
		 * Only the library creates this type.
		 * @hidden
		 */
		@Internal
		public UpdateAges(Duration median, Duration slow) {
			this.median = median;
			this.slow = slow;
		}

		/** Returns the median. */
		@JsonProperty
		public Duration median() {
			return this.median;
		}

		/** Returns the 99th percentile. */
		@JsonProperty
		public Duration slow() {
			return this.slow;
		}

		@Override
		public String toString() {
			return "UpdateAges[median=" + this.median + ", slow=" + this.slow + "]";
		}

	}

}
