package io.gossip.demo;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.diagnostics.ProtocolObserver;

/**
 * Simulates a long garbage collection pause by blocking the node's event loop, which a
 * real observer must never do.
 */
class DemoPause implements ProtocolObserver {

	private final AtomicLong pauseMillis = new AtomicLong();

	/** Pauses the node when it receives the next packet. */
	void begin(Duration pause) {
		this.pauseMillis.set(pause.toMillis());
	}

	@Override
	public void onDatagramReceived(int bytes) {
		long millis = this.pauseMillis.getAndSet(0);
		if (millis > 0) {
			try {
				Thread.sleep(millis);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
