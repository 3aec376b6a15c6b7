package io.gossip.boot.endpoint;

import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.gossip.NodePhase;
import io.gossip.NodeStatus;
import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.boot.CallFilter;
import io.gossip.boot.GossipLifecycle;
import io.gossip.internal.runtime.EventStatistics;
import io.gossip.internal.runtime.NettyGossipCluster;
import io.gossip.internal.runtime.SentinelStatus;
import io.gossip.diagnostics.Observations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * An {@link Endpoint @Endpoint} that shows the cluster as this node knows it, including
 * addresses and metadata. If {@code management.endpoint.gossip.access} is
 * {@code unrestricted}, requests to the endpoint can also make the node leave and rejoin.
 */
@Endpoint(id = "gossip", defaultAccess = Access.READ_ONLY)
public class GossipEndpoint {

	/**
	 * The order in which members are shown: first those that have neither failed nor
	 * left, then by name and identity.
	 */
	private static final Comparator<MemberStatus> ORDER = Comparator
		.<MemberStatus, Boolean>comparing((status) -> !status.state().isIn())
		.thenComparing((status) -> status.member().name())
		.thenComparing((status) -> status.member().id());

	/**
	 * The maximum time that a request waits for the observations of the node, such as who
	 * suspects whom. Without them, the answer contains less.
	 */
	private static final long OBSERVATIONS_MILLIS = 1000;

	private final GossipCluster cluster;

	private final GossipConfig config;

	private final RecentEvents events;

	private final GossipLifecycle lifecycle;

	private final CallFilter filter;

	/**
	 * Creates an endpoint.
	 * @param cluster the node
	 * @param config the settings of the node
	 * @param events the recent events
	 * @param lifecycle the lifecycle of the node
	 * @param filter decides which members this application may call
	 */
	public GossipEndpoint(GossipCluster cluster, GossipConfig config, RecentEvents events, GossipLifecycle lifecycle,
			CallFilter filter) {
		this.cluster = cluster;
		this.config = config;
		this.events = events;
		this.lifecycle = lifecycle;
		this.filter = filter;
	}

	/**
	 * Returns the whole cluster, including remembered members that failed or left.
	 * @param known the {@code version} of an earlier answer. If it is still the same, the
	 * members and events are left out, so that the answer is small
	 */
	@ReadOperation
	public GossipDescriptor gossip(@Nullable String known) {
		long events = this.events.count();
		ClusterView view = this.cluster.view();
		Observations observations = observations();
		Instant now = this.events.now();
		String version = version(view, events, observations);
		boolean isKnown = version.equals(known);
		NodeStatus status = this.cluster.status();
		NettyGossipCluster netty = (this.cluster instanceof NettyGossipCluster ours) ? ours : null;
		EventStatistics statistics = (netty != null) ? netty.eventStatistics() : new EventStatistics(0, 0, 0);
		List<SentinelStatus> sentinels = (netty != null) ? netty.sentinels() : List.of();
		return new GossipDescriptor(now, version, node(view), this.config.node().cluster(), view.hashText(),
				isKnown ? null : members(view, observations, now), ZoneDescriptor.of(view, observations),
				StatusDescriptor.of(status), QueuesDescriptor.of(status, statistics, this.config),
				BudgetDescriptor.of(status, this.config), (netty != null) ? netty.security() : null,
				sentinels.stream().map((sentinel) -> SentinelDescriptor.of(sentinel, view.hash())).toList(),
				SpreadDescriptor.of(observations), ViewDescriptor.of(view, observations), revoked(view),
				isKnown ? null : this.events.newestFirst());
	}

	private List<String> revoked(ClusterView view) {
		return view.members()
			.stream()
			.map(MemberStatus::member)
			.filter((member) -> !this.filter.mayCall(member))
			.map(Member::name)
			.sorted()
			.toList();
	}

	private static List<MemberDescriptor> members(ClusterView view, Observations observations, Instant now) {
		return view.all()
			.stream()
			.sorted(ORDER)
			.map((member) -> MemberDescriptor.of(member, view, observations, now, null))
			.toList();
	}

	/**
	 * Returns a text that changes whenever members or events change. The version of the
	 * view counts its changes. At each start of the node, the count begins again, so the
	 * text also contains the instance, a number that is new at each start.
	 */
	private String version(ClusterView view, long events, Observations observations) {
		boolean isStarted = this.cluster.status().phase() != NodePhase.STOPPED;
		int instance = isStarted ? this.cluster.localMember().instance() : 0;
		int accusers = observations.accusers().values().stream().mapToInt(List::size).sum();
		return HexFormat.of().toHexDigits(instance) + "-" + view.version() + "-" + events + "-" + accusers;
	}

	/**
	 * Returns what the node has observed of other members beyond its view, such as who
	 * suspects whom. If the event loop of the node does not answer, returns no
	 * observations, so that the endpoint can still show everything else.
	 */
	private Observations observations() {
		if (!(this.cluster instanceof NettyGossipCluster netty)) {
			return Observations.NONE;
		}
		try {
			return netty.observations().toCompletableFuture().get(OBSERVATIONS_MILLIS, TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return Observations.NONE;
		}
		catch (ExecutionException | TimeoutException | GossipException ex) {
			return Observations.NONE;
		}
	}

	/**
	 * Lets the node leave the cluster while the application runs on, or restarts the
	 * node.
	 * @param action {@code leave} or {@code rejoin}
	 * @return the node afterwards
	 */
	@WriteOperation
	public NodeDescriptor change(Action action) {
		switch (action) {
			case LEAVE -> this.lifecycle.leaveOnly();
			case REJOIN -> this.lifecycle.rejoin();
		}
		return node(this.cluster.view());
	}

	/** An action of the endpoint. */
	public enum Action {

		/** Leave the cluster. */
		LEAVE,

		/** Restart the node, so that it joins again. */
		REJOIN

	}

	/**
	 * Returns one member.
	 * @param member the identity or the name of the member
	 * @param compare whether to ask the member for its view, and to compare it with the
	 * view of this node
	 * @return the member, or null (status 404) if there is none
	 */
	@ReadOperation
	public @Nullable MemberDescriptor member(@Selector String member, @Nullable Boolean compare) {
		ClusterView view = this.cluster.view();
		return view.all()
			.stream()
			.filter((status) -> isNamed(status.member(), member))
			.min(ORDER)
			.map((status) -> MemberDescriptor.of(status, view, observations(), this.events.now(),
					Boolean.TRUE.equals(compare) ? compareWith(status) : null))
			.orElse(null);
	}

	private ComparisonDescriptor compareWith(MemberStatus status) {
		if (!(this.cluster instanceof NettyGossipCluster netty)) {
			return ComparisonDescriptor.failed("This node takes no part in gossip, so it cannot ask other members.");
		}
		if (status.member().id().equals(netty.localMember().id())) {
			return ComparisonDescriptor.failed("This is the node itself. Compare it with another member.");
		}
		if (!status.state().isIn()) {
			return ComparisonDescriptor.failed(status.member().name() + " cannot be asked: this node sees it as "
					+ status.state().name().toLowerCase(Locale.ROOT) + ".");
		}
		try {
			return netty.compareWith(status.member())
				.thenApply((comparison) -> ComparisonDescriptor.of(comparison, status.member().name()))
				.exceptionally((failure) -> ComparisonDescriptor.failed(reason(failure)))
				.toCompletableFuture()
				.join();
		}
		catch (GossipException ex) {
			return ComparisonDescriptor.failed(reason(ex));
		}
	}

	private static String reason(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return (cause != null) ? String.valueOf(cause.getMessage()) : failure.toString();
	}

	private static boolean isNamed(Member member, String idOrName) {
		return member.id().toString().equalsIgnoreCase(idOrName) || member.name().equals(idOrName);
	}

	private NodeDescriptor node(ClusterView view) {
		NodePhase phase = this.cluster.status().phase();
		if (phase == NodePhase.STOPPED) {
			// A node that was never started has no identity yet.
			return NodeDescriptor.stopped();
		}
		Member self = this.cluster.localMember();
		Optional<MemberStatus> status = view.find(self.id());
		return NodeDescriptor.of(self, status.map(MemberStatus::incarnation).orElse(null), phase);
	}

}
