package io.gossip.boot.values;

import io.gossip.ClusterValues;
import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

/** A build that runs in Kubernetes has the settings of production, but no database. */
@SpringBootTest(classes = Notifications.class,
		properties = { WithoutDatabaseIT.URL, "gossip.values.store=jdbc", "spring.main.cloud-platform=kubernetes" })
class WithoutDatabaseIT {

	static final String URL = "test.url=jdbc:h2:mem:down;IFEXISTS=TRUE";

	@Test
	void aSpringTestStartsWithTheDefaults(@Autowired Notifications application, @Autowired ClusterValues values) {
		assertThat(application.settings.get().smsEnabled()).isTrue();
		assertThat(values.all()).isEmpty();
	}

	@Tag("system")
	@Test
	void aTrainingRunSucceeds() {
		try (ChildProcess training = ChildProcess
			.java("-Dspring.context.exit=onRefresh", Notifications.class.getName(), "--" + URL,
					"--gossip.values.store=jdbc", "--spring.main.cloud-platform=kubernetes", "--server.port=0",
					"--server.address=127.0.0.1")
			.start()) {
			assertThat(training.awaitExit()).as(training.output()).isZero();
		}
	}

}
