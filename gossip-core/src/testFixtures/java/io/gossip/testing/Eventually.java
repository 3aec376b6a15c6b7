package io.gossip.testing;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.assertj.core.api.Assertions.fail;

/** Waits for a condition. The limit is so long that only a broken program reaches it. */
public final class Eventually {

	public static final Duration LIMIT = Duration.ofSeconds(30);

	private Eventually() {
	}

	public static void eventually(String claim, BooleanSupplier condition) {
		eventually(claim, LIMIT, Duration.ofMillis(5), condition);
	}

	/** Waits for a condition that is slow to come true, or expensive to check. */
	public static void eventually(String claim, Duration limit, Duration interval, BooleanSupplier condition) {
		long end = System.nanoTime() + limit.toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - end > 0) {
				fail("not within " + limit.toSeconds() + " s: " + claim);
			}
			LockSupport.parkNanos(interval.toNanos());
		}
	}

	public static <T> T result(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
	}

}
