package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;

import io.gossip.internal.feature.values.ValueArrival;
import io.gossip.internal.support.Scheduler;
import io.gossip.spi.ValueLoading;
import org.jspecify.annotations.Nullable;

/** Answers the questions about the loading of the values from a node's latest start. */
record RuntimeValueLoading(NodeRuntime runtime) implements ValueLoading {

	private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

	@Override
	public void awaitValues() {
		await((run) -> run.arrival.expectAnswer(/* needsJoin= */ true), NodeRun::restOfJoinTimeout);
	}

	@Override
	public void awaitValueTable() {
		await((run) -> run.arrival.expectAnswer(/* needsJoin= */ false), NodeRun::restOfJoinTimeout);
	}

	@Override
	public void retryValueTable() {
		await((run) -> CompletableFuture.allOf(run.arrival.expect(), CompletableFuture.completedFuture(run.arrival)
			.thenComposeAsync(ValueArrival::retry, scheduler()::execute)), (_) -> RETRY_TIMEOUT);
	}

	private void await(Function<NodeRun, Future<Void>> values, Function<NodeRun, Duration> timeout) {
		NodeRun run = this.runtime.lastRun();
		if (run != null && !scheduler().isNodeThread()) {
			scheduler().awaitQuietly(values.apply(run), timeout.apply(run));
			this.runtime.components.values().awaitDerivations();
		}
	}

	@Override
	public @Nullable UnreadTable unreadTable() {
		NodeRun run = this.runtime.lastRun();
		if (run != null) {
			return run.arrival.unreadTable();
		}
		return this.runtime.components.valueSites().hasTable(this.runtime.config()) ? new UnreadTable(
				"the node has not been started", /* isDenied= */ false, /* isReplaced= */ false) : null;
	}

	@Override
	public boolean isValueTableReadable() {
		return this.runtime.components.valueSites().isTableReadable(this.runtime.config(), scheduler());
	}

	@Override
	public void requireValueTable() {
		NodeRun run = this.runtime.activeRun();
		if (run != null) {
			var _ = run.arrival.expect();
			scheduler().execute(run.savedValues::requireTable);
		}
	}

	private Scheduler scheduler() {
		return this.runtime.components.scheduler();
	}

}
