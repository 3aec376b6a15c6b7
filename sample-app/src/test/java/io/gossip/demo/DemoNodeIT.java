package io.gossip.demo;

import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

class DemoNodeIT {

	/** A reset lets debug messages of the running nodes through for a moment. */
	@Test
	void aRestartDoesNotResetTheLoggingThatAllNodesShare() {
		DemoNode node = new DemoNode(1,
				DemoSettings.of("--demo.http-port=0", "--demo.gossip-port=0", "--gossip.leave.drain-delay=0"));
		try {
			node.start(List.of());
			Logger witness = (Logger) LoggerFactory.getLogger(DemoNodeIT.class);
			witness.setLevel(Level.OFF);
			node.crash();
			node.start(List.of());
			assertThat(witness.getLevel()).isEqualTo(Level.OFF);
		}
		finally {
			node.close();
		}
	}

}
