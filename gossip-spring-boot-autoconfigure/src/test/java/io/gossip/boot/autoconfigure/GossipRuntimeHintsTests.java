package io.gossip.boot.autoconfigure;

import io.gossip.ClusterView;
import io.gossip.config.Preset;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.jersey.autoconfigure.JerseyApplicationPath;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath;

import static org.assertj.core.api.Assertions.assertThat;

class GossipRuntimeHintsTests {

	@Test
	void whatIsReachedOnlyByReflectionIsRegistered() {
		RuntimeHints hints = new RuntimeHints();
		new GossipRuntimeHints().registerHints(hints, getClass().getClassLoader());
		Simulation world = Simulation.builder().nodes(1).build();
		world.startConverged();
		ClusterView view = world.node(0).view();
		assertThat(hints.reflection().typeHints().map((hint) -> hint.getType().getName())).contains(
				view.getClass().getName(), view.members().get(0).getClass().getName(),
				GossipProperties.Discovery.class.getName(), Preset.class.getName(),
				"com.sun.jndi.dns.DnsContextFactory", ManagementPortType.class.getName(),
				DispatcherServletPath.class.getName(), JerseyApplicationPath.class.getName(),
				WebServerApplicationContext.class.getName());
	}

}
