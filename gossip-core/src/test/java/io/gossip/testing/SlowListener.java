package io.gossip.testing;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/** The code of a listener that blocks until the test releases it. */
public final class SlowListener {

	private final CountDownLatch entered = new CountDownLatch(1);

	private final CountDownLatch release = new CountDownLatch(1);

	/** Blocks the thread of the listener until {@link #release} is called. */
	public void block() {
		this.entered.countDown();
		try {
			this.release.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Waits until the listener blocks. */
	public void awaitBlocked() throws InterruptedException {
		assertThat(this.entered.await(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
	}

	/** Releases the listener. From now on, it does not block any more. */
	public void release() {
		this.release.countDown();
	}

}
