package io.gossip.boot.autoconfigure.cloud;

import io.gossip.Member;
import io.gossip.Zone;
import io.gossip.diagnostics.ProtocolObserver;

/**
 * Calls the {@link LoadBalancerCacheEvictor} at once when a member or a zone becomes
 * unreachable or reachable again. Membership events are slower, because they may have to
 * wait for listeners of the application. This object observes the node, so it is created
 * before the node. The evictor needs the node, so it is created later and set as the
 * listener.
 */
final class Outages implements ProtocolObserver {

	private volatile Runnable listener = () -> {
	};

	/**
	 * Sets the listener.
	 * @param newListener the new listener. The event loop of the node calls it, so it
	 * must be quick
	 */
	void listener(Runnable newListener) {
		this.listener = newListener;
	}

	@Override
	public void onSuspicionStarted(Member subject) {
		this.listener.run();
	}

	@Override
	public void onSuspicionRefuted(Member subject) {
		this.listener.run();
	}

	@Override
	public void onFailure(Member subject) {
		this.listener.run();
	}

	@Override
	public void onZoneUnreachable(Zone zone) {
		this.listener.run();
	}

	@Override
	public void onZoneReachable(Zone zone) {
		this.listener.run();
	}

}
