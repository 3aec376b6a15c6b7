package io.gossip.boot.autoconfigure;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Holds an application that uses the cluster values back until it has them. Spring Boot
 * accepts traffic after this event, and doing so with the defaults could undo a kill
 * switch.
 */
record ValuesBeforeTraffic(NodeStarter starter) implements ApplicationListener<ApplicationReadyEvent>, Ordered {

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		this.starter.awaitExpectedValues();
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
