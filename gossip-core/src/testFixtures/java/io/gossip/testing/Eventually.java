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
		long end = System.nanoTime() + LIMIT.toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - end > 0) {
				fail("not within " + LIMIT.toSeconds() + " s: " + claim);
			}
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
		}
	}

	public static <T> T result(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
	}

}
