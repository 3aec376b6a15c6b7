package io.gossip.boot.revocation;

import io.gossip.boot.lifecycle.NodeStarter;
import io.gossip.revocation.Revocations;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the revocations with their context. They start before the node, so
 * that no revoked member gets in, and before the web server, so that a revoked instance
 * answers no request.
 */
final class RevocationLifecycle implements SmartLifecycle, NodeStarter.Guard {

	/**
	 * The lifecycle phase of the revocations. Spring starts beans with a low phase first.
	 * Spring Boot starts web servers in phase {@code Integer.MAX_VALUE - 2048}, which is
	 * higher.
	 */
	static final int PHASE = Integer.MAX_VALUE - 4096;

	private final Revocations revocations;

	private final ConfigurableApplicationContext context;

	private volatile boolean isRunning;

	RevocationLifecycle(Revocations revocations, ConfigurableApplicationContext context) {
		this.context = context;
		this.revocations = revocations;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public void start() {
		this.revocations.start();
		this.isRunning = true;
	}

	@Override
	public void stop() {
		this.isRunning = false;
		// A context that closes stops them after destroying the beans that use them.
		if (!this.context.isClosed()) {
			this.revocations.stop();
		}
	}

	@Override
	public boolean isRunning() {
		return this.isRunning;
	}

}
