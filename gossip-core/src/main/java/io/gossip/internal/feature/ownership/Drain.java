package io.gossip.internal.feature.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.gossip.Subscription;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The wait of a stopping node for its jobs and listeners. Only the node thread calls the
 * methods.
 */
final class Drain {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	/** A listener that merely stops a consumer is not worth a line in the log. */
	private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private final OwnershipContext context;

	private final List<Subscription> timers = new ArrayList<>();

	private @Nullable CompletableFuture<Void> drained;

	Drain(OwnershipContext context) {
		this.context = context;
	}

	boolean hasBegun() {
		return this.drained != null;
	}

	CompletableFuture<Void> begin(Duration timeout) {
		if (this.drained == null) {
			Scheduler scheduler = this.context.scheduler();
			this.drained = new CompletableFuture<>();
			this.timers.add(scheduler.schedule(QUIET_NANOS, () -> LOGGER
				.info("The shutdown waits up to {} ms for the work on {}", timeout.toMillis(), Key.list(running()))));
			this.timers.add(scheduler.schedule(TimeUnit.NANOSECONDS.convert(timeout), () -> giveUp(timeout)));
		}
		return this.drained;
	}

	void check() {
		if (!this.timers.isEmpty() && running().isEmpty()) {
			end();
		}
	}

	private Set<Key> running() {
		return this.context.permits()
			.items()
			.stream()
			.map((item) -> item.key)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private void giveUp(Duration timeout) {
		Set<Key> running = running();
		if (!running.isEmpty()) {
			this.context.warnings()
				.raise(Warning.SHUTDOWN_GAVE_UP,
						"The shutdown has given up waiting for the work on " + Key.list(running) + " after "
								+ timeout.toMillis() + " ms. It interrupts the jobs that are still running, but not"
								+ " the listeners. The next owner repeats scheduled runs. Let the work end sooner."
								+ " If it needs more time, raise the shutdown timeout, which in Spring Boot is"
								+ " spring.lifecycle.timeout-per-shutdown-phase.");
			this.context.permits().interrupt();
		}
		end();
	}

	/** Completes in a task of its own, because the caller may be within an update. */
	private void end() {
		CompletableFuture<Void> over = Objects.requireNonNull(this.drained);
		this.timers.forEach(Subscription::close);
		this.timers.clear();
		this.context.scheduler().execute(() -> over.complete(null));
	}

}
