package io.gossip.boot.endpoint;

import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.EffectiveSettings;
import io.gossip.boot.cache.CachesDescriptor;
import io.gossip.boot.cache.SharedCaches;
import io.gossip.boot.discovery.CallTargets;
import io.gossip.boot.discovery.CallTargets.CallStatus;
import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.Diagnostics;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.diagnostics.Observations;
import io.gossip.node.GossipNode;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * An {@link Endpoint @Endpoint} that shows the cluster as this node knows it, including
 * addresses and metadata. If {@code management.endpoint.gossip.access} is
 * {@code unrestricted}, it can also run, pause and resume a job, and make the node leave
 * and rejoin.
 */
@Endpoint(id = "gossip", defaultAccess = Access.READ_ONLY)
class GossipEndpoint {

	private static final Logger LOGGER = LoggerFactory.getLogger(GossipEndpoint.class);

	/** Current members come before those that have failed or left. */
	private static final Comparator<MemberStatus> ORDER = Comparator
		.<MemberStatus, Boolean>comparing((status) -> !status.state().isLive())
		.thenComparing((status) -> status.member().name())
		.thenComparing((status) -> status.member().id());

	private static final Duration OBSERVATIONS_TIMEOUT = Duration.ofSeconds(1);

	/** Longer than the node's own timeout, whose message says more. */
	private static final Duration COMPARISON_TIMEOUT = Duration.ofSeconds(5);

	private final GossipNode node;

	private final RecentEvents events;

	private final GossipLifecycle lifecycle;

	private final EffectiveSettings settings;

	private final CallTargets targets;

	private final @Nullable SharedCaches caches;

	private final JobActions jobs;

	private final boolean showsValues;

	GossipEndpoint(GossipNode node, RecentEvents events, GossipLifecycle lifecycle, EffectiveSettings settings,
			CallTargets targets, @Nullable SharedCaches caches, JobActions jobs, boolean showsValues) {
		this.node = node;
		this.events = events;
		this.lifecycle = lifecycle;
		this.settings = settings;
		this.targets = targets;
		this.caches = caches;
		this.jobs = jobs;
		this.showsValues = showsValues;
	}

	/**
	 * Returns the whole cluster, including remembered members that have failed or left.
	 * @param known the {@code version} of an earlier answer. If it is still current, the
	 * members, events and settings are omitted to keep the answer small.
	 */
	@ReadOperation
	public GossipDescriptor gossip(@Nullable String known) {
		long eventCount = this.events.count();
		ClusterView view = this.node.cluster().view();
		Observations observations = observations();
		Instant now = this.node.services().now();
		Map<NodeId, CallStatus> calls = this.targets.describe(view);
		String version = version(view, eventCount, observations, calls);
		boolean isKnown = version.equals(known);
		Diagnostics diagnostics = this.node.diagnostics();
		NodeStatus status = diagnostics.status();
		GossipConfig config = this.node.config();
		List<String> warnings = this.showsValues ? this.node.services().detailedWarnings() : status.warnings();
		return new GossipDescriptor(now, version, describeNode(view), config.get(Settings.CLUSTER),
				Formats.viewHash(view.hash()), isKnown ? null : members(view, calls, observations, now),
				ZoneDescriptor.of(view, observations), StatusDescriptor.of(status, config, warnings),
				QueuesDescriptor.of(status, config), BudgetDescriptor.of(status, config), diagnostics.security(),
				diagnostics.sentinels().stream().map((each) -> SentinelDescriptor.of(each, view.hash())).toList(),
				SpreadDescriptor.of(observations), ViewDescriptor.of(view, observations),
				diagnostics.jobs().stream().map(JobDescriptor::of).toList(),
				(this.caches != null) ? this.caches.describe(view) : CachesDescriptor.NONE,
				OwnershipDescriptor.of(diagnostics.ownership()),
				ValueDescriptor.latestOf(this.node.cluster().values(), this.showsValues),
				isKnown ? null : this.events.newestFirst(), isKnown ? null : this.settings.all());
	}

	private static List<MemberDescriptor> members(ClusterView view, Map<NodeId, CallStatus> calls,
			Observations observations, Instant now) {
		return view.all()
			.stream()
			.sorted(ORDER)
			.map((member) -> MemberDescriptor.of(member, calls, view, observations, now, null))
			.toList();
	}

	/**
	 * Returns a token that changes whenever members or events do. It includes the start
	 * id because the version of the view starts over at each start of the node.
	 */
	private String version(ClusterView view, long eventCount, Observations observations,
			Map<NodeId, CallStatus> calls) {
		int startId = (this.node.phase() != NodePhase.STOPPED) ? this.node.cluster().localMember().startId() : 0;
		int accusers = observations.accusers().values().stream().mapToInt(List::size).sum();
		return HexFormat.of().toHexDigits(startId) + "-" + view.version() + "-" + eventCount + "-" + accusers + "-"
				+ HexFormat.of().toHexDigits(List.of(calls, observations.tcpFails()).hashCode());
	}

	/** Returns none if the node's thread is stuck, so that the rest can be shown. */
	private Observations observations() {
		try {
			return await(this.node.diagnostics().observations(), OBSERVATIONS_TIMEOUT);
		}
		catch (ExecutionException | TimeoutException ex) {
			return Observations.NONE;
		}
	}

	private <T> T await(CompletionStage<T> stage, Duration timeout) throws ExecutionException, TimeoutException {
		try {
			return this.node.services().await(stage.toCompletableFuture(), timeout);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new ExecutionException(ex);
		}
	}

	/**
	 * Makes the node leave or rejoin while the application keeps running, or runs, pauses
	 * or resumes a job.
	 * @param job the name of the job
	 * @param time the time that a run receives, in ISO 8601
	 * @param member is refused, because ignoring it would make the wrong node leave
	 */
	@WriteOperation
	public WebEndpointResponse<Object> change(SecurityContext context, @Nullable String action, @Nullable String job,
			@Nullable String time, @Nullable String member) {
		Action known = Arrays.stream(Action.values())
			.filter((each) -> each.name().equalsIgnoreCase(String.valueOf(action).strip()))
			.findAny()
			.orElse(null);
		if (known == null) {
			return Answers.badRequest("The body must have an \"action\": leave, rejoin, run, pause or resume");
		}
		if (member != null) {
			return Answers.badRequest(
					"An action takes no member. To make one leave or rejoin, send the request to that instance");
		}
		switch (known) {
			case LEAVE -> {
				log(context, "this node to leave the cluster");
				this.lifecycle.leave();
			}
			case REJOIN -> {
				log(context, "this node to rejoin the cluster");
				this.lifecycle.rejoin();
			}
			case RUN, PAUSE, RESUME -> {
				Principal principal = context.getPrincipal();
				return this.jobs.perform(known, job, time, (principal != null) ? principal.getName() : null);
			}
		}
		return new WebEndpointResponse<>(describeNode(this.node.cluster().view()));
	}

	private static void log(SecurityContext context, String request) {
		Principal principal = context.getPrincipal();
		LOGGER.info("The user '{}' has asked {} through the endpoint",
				(principal != null) ? principal.getName() : "anonymous", request);
	}

	/**
	 * Returns one member, or null (status 404) if there is none.
	 * @param member the id or the name of the member
	 * @param compare whether to ask the member for its view and compare it with ours
	 */
	@ReadOperation
	public @Nullable MemberDescriptor member(@Selector String member, @Nullable Boolean compare) {
		ClusterView view = this.node.cluster().view();
		return view.all()
			.stream()
			.filter((status) -> isNamed(status.member(), member))
			.min(ORDER)
			.map((status) -> MemberDescriptor.of(status, this.targets.describe(view), view, observations(),
					this.node.services().now(), Boolean.TRUE.equals(compare) ? compareWith(status) : null))
			.orElse(null);
	}

	private ComparisonDescriptor compareWith(MemberStatus status) {
		Member member = status.member();
		if (member.equals(this.node.cluster().localMember())) {
			return ComparisonDescriptor.failed("This is the node itself. Compare it with another member.");
		}
		if (!status.state().isLive()) {
			return ComparisonDescriptor.failed(member.name() + " cannot be asked: this node sees it as "
					+ status.state().name().toLowerCase(Locale.ROOT) + ".");
		}
		try {
			return ComparisonDescriptor.of(await(this.node.diagnostics().compareWith(member), COMPARISON_TIMEOUT),
					member.name());
		}
		catch (ExecutionException ex) {
			return ComparisonDescriptor
				.failed(String.valueOf(Objects.requireNonNullElse(ex.getCause(), ex).getMessage()));
		}
		catch (TimeoutException ex) {
			return ComparisonDescriptor.failed("This node is too busy to ask " + member.name() + ".");
		}
	}

	private static boolean isNamed(Member member, String idOrName) {
		return member.id().toString().equalsIgnoreCase(idOrName) || member.name().equals(idOrName);
	}

	private NodeDescriptor describeNode(ClusterView view) {
		NodePhase phase = this.node.phase();
		if (phase == NodePhase.STOPPED) {
			return NodeDescriptor.stopped();
		}
		Member self = this.node.cluster().localMember();
		return NodeDescriptor.of(self, view.find(self.id()).map(MemberStatus::incarnation).orElse(null), phase);
	}

	/** What a write operation can do. */
	enum Action {

		LEAVE, REJOIN, RUN, PAUSE, RESUME

	}

}
