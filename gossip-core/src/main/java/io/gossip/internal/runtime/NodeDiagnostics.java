package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.diagnostics.Diagnostics;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.diagnostics.Observations;
import io.gossip.diagnostics.OwnershipStatus;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.diagnostics.SentinelStatus;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.events.EventQueue;
import io.gossip.internal.observer.ObservableNode;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.internal.protocol.CompositeObserver;
import io.gossip.internal.security.NodeKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The diagnostics of a node, and the observers that feed them. */
final class NodeDiagnostics implements Diagnostics, ObservableNode {

	private final NodeRuntime node;

	private final ProtocolCounters counters;

	private final CompositeObserver observers;

	/** The warnings of integrations, by their subject. */
	private final Map<String, String> warnings = new ConcurrentSkipListMap<>();

	NodeDiagnostics(NodeRuntime node) {
		this.node = node;
		this.counters = new ProtocolCounters(node.scheduler::nanoTime);
		this.observers = CompositeObserver
			.guarded((failure) -> node.callbacks.failed("a protocol observation", failure));
		this.observers.add(this.counters);
	}

	void warn(String subject, @Nullable String problem) {
		if (problem == null) {
			this.warnings.remove(subject);
		}
		else if (!problem.equals(this.warnings.put(subject, problem))) {
			LoggerFactory.getLogger("io.gossip.node.GossipNode").warn("{}", problem);
		}
	}

	ProtocolObserver observer() {
		return this.observers;
	}

	@Override
	public Subscription observe(ProtocolObserver observer) {
		return this.observers.add(Objects.requireNonNull(observer, "observer"));
	}

	@Override
	public NodeStatus status() {
		NodeRun run = this.node.lastRun();
		PublishedState state = (run != null) ? run.state() : null;
		NodePhase phase = this.node.phase();
		PublishedState.Figures figures = (state != null) ? state.figures(this.node.scheduler.nanoTime())
				: PublishedState.Figures.NONE;
		EventQueue events = this.node.events.application();
		return new Status(phase, figures.isolated() && phase != NodePhase.STOPPED, figures.joinAttempts(),
				figures.localHealth(), figures.divergence(), figures.divergentPeers(), figures.rumorsQueued(),
				figures.oldestRumorAge(), figures.messagesQueued(), events.queued(), events.coalesced(),
				this.node.callbacks.errorCount(), this.counters.suspicionsPerMinute(), this.counters.suspicions(),
				this.counters.suspicionsRefuted(), this.counters.failures(), this.counters.failuresRefuted(),
				this.counters.drops(), figures.duplicate(),
				Stream.concat((run != null) ? run.warnings().stream() : Stream.empty(), this.warnings.values().stream())
					.toList(),
				(state != null) ? state.failure() : null);
	}

	@Override
	public OwnershipStatus ownership() {
		return this.node.ownership.status();
	}

	@Override
	public SecurityStatus security() {
		NodeRun run = this.node.lastRun();
		SecurityStatus status = (run != null) ? run.endpoint().security(run.state().view()) : null;
		return (status != null) ? status
				: NodeKeys.of(this.node.config).status(null, (run != null) ? run.state().view() : ClusterView.of(), 0);
	}

	@Override
	public List<SentinelStatus> sentinels() {
		return this.node.sentinels.status();
	}

	@Override
	public int boundPort() {
		return this.node.startedRun().endpoint().addresses().port();
	}

	@Override
	public CompletionStage<Observations> observations() {
		NodeRun run = this.node.activeRun();
		if (run == null) {
			return CompletableFuture.completedStage(Observations.NONE);
		}
		return this.node.calls.callAsync((result) -> {
			run.driver().input((engine, nowNanos) -> result.complete(engine.observations(nowNanos)));
			result.complete(Observations.NONE);
		});
	}

	@Override
	public CompletionStage<ViewComparison> compareWith(Member member) {
		Objects.requireNonNull(member, "member");
		return this.node.calls.callAsync((result) -> this.node.running("compare views").exchange().ask(member, result));
	}

	private record Status(NodePhase phase, boolean isolated, int joinAttempts, int localHealth, double divergence,
			int divergentPeers, int rumorsQueued, Duration oldestRumorAge, int messagesQueued, int eventsQueued,
			long eventsCoalesced, long listenerErrors, int suspicionsPerMinute, long suspicions, long suspicionsRefuted,
			long failures, long failuresRefuted, SortedMap<String, Long> drops, @Nullable Address duplicate,
			List<String> warnings, @Nullable Throwable failure) implements NodeStatus {
	}

}
