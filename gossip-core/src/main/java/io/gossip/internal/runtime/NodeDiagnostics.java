package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.diagnostics.Diagnostics;
import io.gossip.diagnostics.JobStatus;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.diagnostics.Observations;
import io.gossip.diagnostics.OwnershipStatus;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.diagnostics.SentinelStatus;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.events.EventQueue;
import io.gossip.internal.security.NodeKeys;
import io.gossip.internal.support.NodeCalls;
import org.jspecify.annotations.Nullable;

/** The diagnostics of a node, which only read its state, counters and warnings. */
final class NodeDiagnostics implements Diagnostics, Counters.Owner {

	private final NodeRuntime node;

	/** The cluster page must keep working while the application floods the node. */
	private final NodeCalls.Limit limit = NodeCalls.Limit.ofCalls();

	NodeDiagnostics(NodeRuntime node) {
		this.node = node;
	}

	@Override
	public Counters counters() {
		return this.node.components.counters();
	}

	@Override
	public NodeStatus status() {
		RunningNode runningNode = this.node.lastStarted();
		NodePhase phase = this.node.phase();
		// An engine that has ended no longer updates its figures.
		boolean isActive = phase == NodePhase.JOINING || phase == NodePhase.JOINED;
		PublishedState.Figures figures = (runningNode != null && isActive)
				? runningNode.state.figures(this.node.components.scheduler().nanoTime()) : PublishedState.Figures.NONE;
		boolean isIsolated = runningNode != null && isActive
				&& (figures.isolated() || runningNode.startup.isIsolated());
		EventQueue events = this.node.components.events().application();
		Counters counters = counters();
		return new Status(phase, isIsolated,
				(runningNode != null) ? runningNode.partitionMonitor.silentNames() : List.of(), figures.joinAttempts(),
				figures.localHealth(), figures.divergence(), figures.divergenceConfirmed(), figures.divergentPeers(),
				figures.rumorsQueued(), figures.oldestRumorAge(), figures.messagesQueued(), events.queued(),
				events.coalesced(), this.node.components.callbacks().errorCount(),
				this.node.components.suspicionRate().perMinute(), counters.get(Counter.SUSPICIONS),
				counters.get(Counter.SUSPICIONS_REFUTED), counters.get(Counter.FAILURES),
				counters.get(Counter.FAILURES_REFUTED), drops(),
				(runningNode != null) ? runningNode.joinMonitor.duplicate() : null,
				this.node.components.warnings().texts(), (runningNode != null) ? runningNode.state.failure() : null);
	}

	private SortedMap<String, Long> drops() {
		SortedMap<String, Long> drops = new TreeMap<>();
		for (DropReason reason : DropReason.values()) {
			long count = counters().drops(reason);
			if (count > 0) {
				drops.put(reason.label(), count);
			}
		}
		return Collections.unmodifiableSortedMap(drops);
	}

	@Override
	public OwnershipStatus ownership() {
		return this.node.components.ownership().keys().status();
	}

	@Override
	public List<JobStatus> jobs() {
		return this.node.components.ownership().overview().all();
	}

	@Override
	public Optional<JobStatus> job(String name) {
		return this.node.components.ownership().overview().find(name);
	}

	@Override
	public SecurityStatus security() {
		RunningNode runningNode = this.node.lastStarted();
		SecurityStatus status = (runningNode != null) ? runningNode.endpoint.security(runningNode.state.view()) : null;
		return (status != null) ? status : NodeKeys.of(this.node.components.config())
			.status((runningNode != null) ? runningNode.state.view() : ClusterView.of(), 0);
	}

	@Override
	public List<SentinelStatus> sentinels() {
		return this.node.components.sentinels().status();
	}

	@Override
	public int boundPort() {
		return this.node.requireStarted().endpoint.addresses().port();
	}

	@Override
	public CompletionStage<Observations> observations() {
		RunningNode runningNode = this.node.active();
		if (runningNode == null) {
			return CompletableFuture.completedStage(Observations.NONE);
		}
		return this.node.components.calls().callAsync((result) -> {
			runningNode.driver.input((engine, nowNanos) -> result.complete(engine.observations(nowNanos)));
			result.complete(Observations.NONE);
		}, this.limit, 1);
	}

	@Override
	public CompletionStage<ViewComparison> compareWith(Member member) {
		Objects.requireNonNull(member, "member");
		return this.node.components.calls()
			.callAsync((result) -> this.node.running("compare views").exchange.ask(member, result), this.limit, 1);
	}

	private record Status(NodePhase phase, boolean isolated, List<String> silentTogether, int joinAttempts,
			int localHealth, double divergence, boolean divergenceConfirmed, int divergentPeers, int rumorsQueued,
			Duration oldestRumorAge, int messagesQueued, int eventsQueued, long eventsCoalesced, long listenerErrors,
			int suspicionsPerMinute, long suspicions, long suspicionsRefuted, long failures, long failuresRefuted,
			SortedMap<String, Long> drops, @Nullable Address duplicate, List<String> warnings,
			@Nullable Throwable failure) implements NodeStatus {
	}

}
