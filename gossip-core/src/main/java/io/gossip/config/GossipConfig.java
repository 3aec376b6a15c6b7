package io.gossip.config;

import java.util.function.UnaryOperator;

import io.gossip.GossipException;

/**
 * The settings of a node, immutable and validated. Each group of settings is a record
 * with {@code DEFAULTS} and a {@code with} method for every component.
 *
 * @param node the identity of the node
 * @param transport sockets and packet sizes
 * @param join how the node joins the cluster
 * @param failureDetection how the node detects failed members
 * @param dissemination how membership updates spread
 * @param antiEntropy how nodes find and repair differences between their tables
 * @param healing how the two sides of a partition find each other again
 * @param leave how the node leaves the cluster
 * @param limits the limits on memory and traffic
 * @param security the shared key, or certificates
 */
public record GossipConfig(NodeSettings node, TransportSettings transport, JoinSettings join,
		FailureDetectionSettings failureDetection, DisseminationSettings dissemination, AntiEntropySettings antiEntropy,
		HealingSettings healing, LeaveSettings leave, LimitSettings limits, SecuritySettings security) {

	/**
	 * Checks the settings.
	 * @throws GossipException.InvalidSetting if a setting breaks its rule
	 */
	public GossipConfig {
		GossipConfigRules.check(node, transport, join, failureDetection, dissemination, antiEntropy, healing, leave,
				limits);
		SecurityRules.check(security, node);
	}

	/** Returns the default settings, which suit a local network. */
	public static GossipConfig defaults() {
		return new GossipConfig(NodeSettings.DEFAULTS, TransportSettings.DEFAULTS, JoinSettings.DEFAULTS,
				FailureDetectionSettings.DEFAULTS, DisseminationSettings.DEFAULTS, AntiEntropySettings.DEFAULTS,
				HealingSettings.DEFAULTS, LeaveSettings.DEFAULTS, LimitSettings.DEFAULTS, SecuritySettings.DEFAULTS);
	}

	/** Returns a builder that starts from the defaults. */
	public static Builder builder() {
		return defaults().toBuilder();
	}

	/** Returns a builder that starts from these settings. */
	public Builder toBuilder() {
		return new Builder(this);
	}

	/** Returns all settings as text, with key ids instead of keys. */
	@Override
	public String toString() {
		return "GossipConfig[node=" + this.node + ", transport=" + this.transport + ", join=" + this.join
				+ ", failureDetection=" + this.failureDetection + ", dissemination=" + this.dissemination
				+ ", antiEntropy=" + this.antiEntropy + ", healing=" + this.healing + ", leave=" + this.leave
				+ ", limits=" + this.limits + ", security=" + this.security.toString(this.node.cluster()) + "]";
	}

	/**
	 * A builder of settings. Each method takes a function that receives one group of
	 * settings and returns the changed group.
	 */
	public static final class Builder {

		private NodeSettings node;

		private TransportSettings transport;

		private JoinSettings join;

		private FailureDetectionSettings failureDetection;

		private DisseminationSettings dissemination;

		private AntiEntropySettings antiEntropy;

		private HealingSettings healing;

		private LeaveSettings leave;

		private LimitSettings limits;

		private SecuritySettings security;

		private Builder(GossipConfig start) {
			this.node = start.node;
			this.transport = start.transport;
			this.join = start.join;
			this.failureDetection = start.failureDetection;
			this.dissemination = start.dissemination;
			this.antiEntropy = start.antiEntropy;
			this.healing = start.healing;
			this.leave = start.leave;
			this.limits = start.limits;
			this.security = start.security;
		}

		/** Changes {@link GossipConfig#node()}. */
		public Builder node(UnaryOperator<NodeSettings> change) {
			this.node = change.apply(this.node);
			return this;
		}

		/** Changes {@link GossipConfig#transport()}. */
		public Builder transport(UnaryOperator<TransportSettings> change) {
			this.transport = change.apply(this.transport);
			return this;
		}

		/** Changes {@link GossipConfig#join()}. */
		public Builder join(UnaryOperator<JoinSettings> change) {
			this.join = change.apply(this.join);
			return this;
		}

		/** Changes {@link GossipConfig#failureDetection()}. */
		public Builder failureDetection(UnaryOperator<FailureDetectionSettings> change) {
			this.failureDetection = change.apply(this.failureDetection);
			return this;
		}

		/** Changes {@link GossipConfig#dissemination()}. */
		public Builder dissemination(UnaryOperator<DisseminationSettings> change) {
			this.dissemination = change.apply(this.dissemination);
			return this;
		}

		/** Changes {@link GossipConfig#antiEntropy()}. */
		public Builder antiEntropy(UnaryOperator<AntiEntropySettings> change) {
			this.antiEntropy = change.apply(this.antiEntropy);
			return this;
		}

		/** Changes {@link GossipConfig#healing()}. */
		public Builder healing(UnaryOperator<HealingSettings> change) {
			this.healing = change.apply(this.healing);
			return this;
		}

		/** Changes {@link GossipConfig#leave()}. */
		public Builder leave(UnaryOperator<LeaveSettings> change) {
			this.leave = change.apply(this.leave);
			return this;
		}

		/** Changes {@link GossipConfig#limits()}. */
		public Builder limits(UnaryOperator<LimitSettings> change) {
			this.limits = change.apply(this.limits);
			return this;
		}

		/** Changes {@link GossipConfig#security()}. */
		public Builder security(UnaryOperator<SecuritySettings> change) {
			this.security = change.apply(this.security);
			return this;
		}

		/**
		 * Returns the settings.
		 * @throws GossipException.InvalidSetting if a setting breaks its rule
		 */
		public GossipConfig build() {
			return new GossipConfig(this.node, this.transport, this.join, this.failureDetection, this.dissemination,
					this.antiEntropy, this.healing, this.leave, this.limits, this.security);
		}

	}

}
