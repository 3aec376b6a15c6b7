package io.gossip.boot.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class ClusterValuesEndpointTests {

	@Test
	void aChangeThatAStalledNodeDoesNotConfirmGets503AndIsAudited(CapturedOutput output) {
		Simulation world = Simulation.builder().nodes(1).build();
		world.node(0).start();
		world.run(Duration.ofSeconds(5));
		List<Object> audited = new ArrayList<>();
		ClusterValuesEndpoint endpoint = new ClusterValuesEndpoint(world.node(0).gossipNode(), null,
				new BoundKeys(List.of()), audited::add);
		world.node(0).pause(Duration.ofMinutes(1));
		WebEndpointResponse<Object> answer = endpoint.put(SecurityContext.NONE, new String[] { "flow" }, "new", null,
				null);
		assertThat(answer.getStatus()).isEqualTo(503);
		assertThat(answer.getBody()).asString().contains("may or may not take effect");
		assertThat(audited).extracting("auditEvent.data").containsExactly(Map.of("key", "flow", "value", "new"));
		assertThat(output).contains("has asked to change the cluster value 'flow'").doesNotContain("has changed the");
	}

}
