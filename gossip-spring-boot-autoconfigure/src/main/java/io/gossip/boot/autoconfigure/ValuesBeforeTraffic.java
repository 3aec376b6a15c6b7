package io.gossip.boot.autoconfigure;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Holds an application that uses the cluster values back until it has them. Spring Boot
 * calls the runners after the first of these events, and accepts traffic after the
 * second. Doing so with the defaults could undo a kill switch.
 */
record ValuesBeforeTraffic(NodeStarter starter,
		ColdStartCheck check) implements ApplicationListener<SpringApplicationEvent>, Ordered {

	@Override
	public void onApplicationEvent(SpringApplicationEvent event) {
		if (!this.starter.hasEnded()) {
			// The event is that of a child context, which a bean has started.
			return;
		}
		if (event instanceof ApplicationStartedEvent || event instanceof ApplicationReadyEvent) {
			this.check.beforeTraffic();
		}
		if (event instanceof ApplicationReadyEvent) {
			this.starter.onReady();
		}
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
