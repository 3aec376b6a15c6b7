package io.gossip.boot.cache;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.gossip.spi.NodeServices;

/**
 * A warning that is logged once, and lasts until its cause has been absent for a while.
 */
final class ExpiringWarning {

	private static final long DURATION_NANOS = TimeUnit.MINUTES.toNanos(10);

	private final NodeServices services;

	private final String subject;

	private final NodeServices.TaskQueue timer;

	private final AtomicBoolean isRaised = new AtomicBoolean();

	private volatile long lastNanos;

	ExpiringWarning(NodeServices services, String subject) {
		this.services = services;
		this.subject = subject;
		this.timer = services.newTaskQueue();
	}

	void raise(String text) {
		this.lastNanos = this.services.nanoTime();
		if (this.isRaised.compareAndSet(false, true)) {
			this.services.warn(this.subject, text);
			expire();
		}
	}

	private void expire() {
		long leftNanos = DURATION_NANOS - (this.services.nanoTime() - this.lastNanos);
		if (leftNanos > 0) {
			this.timer.schedule(Duration.ofNanos(leftNanos), this::expire);
		}
		else {
			this.services.warn(this.subject, null);
			this.isRaised.set(false);
		}
	}

}
