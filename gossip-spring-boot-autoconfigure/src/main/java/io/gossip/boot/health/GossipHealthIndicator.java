package io.gossip.boot.health;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.Zone;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.node.GossipNode;
import io.gossip.spi.Formats;
import io.gossip.spi.NodeServices;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * A {@link HealthIndicator} of a gossip node. The health is DOWN if the node has stopped
 * because of an internal error, or has found its name taken while joining. It is
 * OUT_OF_SERVICE during the first attempt to join, and from the moment when it begins to
 * leave. If the node is isolated, or its view differs from that of most members, it is
 * still UP, because a network partition must not take every instance out of service. The
 * details show the problem, and {@code gossip.health.*} can set another status for it.
 *
 * <p>
 * Until the indicator is destroyed, it samples the divergence on the node's clock, so
 * that the verdict does not depend on how often health is requested.
 */
class GossipHealthIndicator extends AbstractHealthIndicator implements DisposableBean {

	/**
	 * The maximum number of member names in one health detail. The endpoint shows all
	 * names.
	 */
	static final int MAX_NAMES = 20;

	private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

	private final GossipNode node;

	private final Status isolatedStatus;

	private final Status divergedStatus;

	private final Supplier<List<Member>> ejected;

	private final LastingDivergence divergence;

	private final NodeServices.TaskQueue sampler;

	private volatile boolean wasDivergedAtLastSample;

	private volatile boolean isDestroyed;

	GossipHealthIndicator(GossipNode node, GossipProperties.Health properties, KnownStatuses statuses,
			Supplier<List<Member>> ejected) {
		super("Gossip health check failed");
		this.node = node;
		this.isolatedStatus = statuses.find("health.isolated-status", properties.isolatedStatus());
		this.divergedStatus = statuses.find("health.diverged-status", properties.divergedStatus());
		this.ejected = ejected;
		this.divergence = new LastingDivergence(properties.divergenceThreshold(), properties.divergenceDelay(),
				node.services()::nanoTime);
		this.sampler = node.services().newTaskQueue();
		this.sampler.schedule(SAMPLE_INTERVAL, this::sample);
	}

	private void sample() {
		if (this.isDestroyed) {
			return;
		}
		this.sampler.schedule(SAMPLE_INTERVAL, this::sample);
		NodeStatus status = this.node.diagnostics().status();
		boolean counts = status.phase() == NodePhase.JOINED && status.divergenceConfirmed();
		this.wasDivergedAtLastSample = this.divergence.isLasting(counts ? status.divergence() : 0);
	}

	@Override
	public void destroy() {
		this.isDestroyed = true;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		NodeStatus status = this.node.diagnostics().status();
		boolean isDiverged = status.phase() == NodePhase.JOINED && this.wasDivergedAtLastSample;
		decide(builder, status, isDiverged);
		builder.withDetail("cluster", this.node.config().get(Settings.CLUSTER))
			.withDetail("phase", lowerCase(status.phase()));
		if (!status.warnings().isEmpty()) {
			builder.withDetail("warnings", status.warnings());
		}
		switch (status.phase()) {
			case STOPPED -> {
			}
			case BROKEN, CONFLICT -> describeNode(builder);
			default -> {
				describeNode(builder);
				describeMembers(builder, this.node.cluster().view());
				describeCondition(builder, status);
				describeSecurity(builder);
				builder.withDetail("diverged", isDiverged);
			}
		}
	}

	private void decide(Health.Builder builder, NodeStatus status, boolean isDiverged) {
		switch (status.phase()) {
			case JOINING, JOINED -> builder.status(statusOfMember(status, isDiverged));
			case STOPPED, LEAVING, LEFT -> builder.outOfService();
			case CONFLICT -> builder.down();
			case BROKEN -> {
				builder.down();
				if (status.failure() != null) {
					// Show the failure as a detail. Spring would log an exception at
					// every health check.
					builder.withDetail("reason", status.failure().toString());
				}
			}
		}
	}

	/**
	 * Returns the status of a node that joins or has joined. It is OUT_OF_SERVICE until a
	 * seed answers or the node begins its second attempt to join.
	 */
	private Status statusOfMember(NodeStatus status, boolean isDiverged) {
		if (status.phase() == NodePhase.JOINING && status.joinAttempts() <= 1) {
			return Status.OUT_OF_SERVICE;
		}
		if (status.isolated()) {
			return this.isolatedStatus;
		}
		return isDiverged ? this.divergedStatus : Status.UP;
	}

	private void describeNode(Health.Builder builder) {
		builder.withDetail("node", this.node.cluster().localMember().toString());
	}

	private static void describeMembers(Health.Builder builder, ClusterView view) {
		Map<String, Integer> members = new TreeMap<>();
		for (MemberState state : MemberState.values()) {
			members.put(lowerCase(state), view.count(state));
		}
		builder.withDetail("members", members);
		withNames(builder, "suspected", namesOf(view, MemberState.SUSPECT));
		withNames(builder, "failed", namesOf(view, MemberState.FAILED));
		if (!view.unreachableZones().isEmpty()) {
			builder.withDetail("unreachableZones",
					view.unreachableZones().stream().map(Zone::name).sorted().limit(MAX_NAMES).toList());
		}
		builder.withDetail("viewHash", Formats.viewHash(view.hash()));
	}

	private static List<String> namesOf(ClusterView view, MemberState state) {
		return view.all()
			.stream()
			.filter((status) -> status.state() == state)
			.map((status) -> status.member().name())
			.toList();
	}

	private static void withNames(Health.Builder builder, String detail, List<String> names) {
		if (!names.isEmpty()) {
			builder.withDetail(detail, names.stream().sorted().limit(MAX_NAMES).toList());
		}
		if (names.size() > MAX_NAMES) {
			builder.withDetail(detail + "NotShown", names.size() - MAX_NAMES);
		}
	}

	private void describeCondition(Health.Builder builder, NodeStatus status) {
		withNames(builder, "silentTogether", status.silentTogether());
		withNames(builder, "ejected", this.ejected.get().stream().map(Member::name).toList());
		builder.withDetail("isolated", status.isolated());
		// A node that is alone by design also looks for its seeds, which is no news.
		if (status.joinAttempts() > 0 && (status.isolated() || status.phase() == NodePhase.JOINING)) {
			builder.withDetail("joinAttempts", status.joinAttempts());
		}
		builder
			.withDetail("localHealth",
					status.localHealth() + " of " + this.node.config().get(AdvancedSettings.MAX_LOCAL_HEALTH))
			.withDetail("suspicionsPerMinute", status.suspicionsPerMinute())
			.withDetail("failuresRefuted", status.failuresRefuted())
			.withDetail("divergence", status.divergence())
			.withDetail("divergentPeers", status.divergentPeers());
	}

	/**
	 * Describes how the node protects its packets. Keys are shown by their ids. While the
	 * cluster gets its first key or changes its key, {@code pendingMembers} names members
	 * that do not use the new key yet.
	 */
	private void describeSecurity(Health.Builder builder) {
		SecurityStatus security = this.node.diagnostics().security();
		Map<String, Object> details = new LinkedHashMap<>();
		details.put("encrypted", security.encrypted());
		if (security.key() != null) {
			details.put("key", security.key());
			if (security.previousKey() != null) {
				details.put("previousKey", security.previousKey());
			}
			details.put("acceptPlaintext", security.acceptPlaintext());
			details.put("pendingMembers", security.pendingMembers().stream().limit(MAX_NAMES).toList());
		}
		if (security.pendingMembers().size() > MAX_NAMES) {
			details.put("pendingMembersNotShown", security.pendingMembers().size() - MAX_NAMES);
		}
		builder.withDetail("security", details);
	}

	private static String lowerCase(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

}
