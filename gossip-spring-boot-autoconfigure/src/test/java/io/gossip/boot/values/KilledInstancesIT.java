package io.gossip.boot.values;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.PostgresServer;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A kill switch that the endpoint has confirmed survives {@code kill -9} of all
 * processes.
 */
@Tag("system")
class KilledInstancesIT {

	private static final Pattern READY = Pattern.compile("Ready at port (\\d+) with SMS (true|false)");

	private final List<ChildProcess> processes = new ArrayList<>();

	@AfterEach
	void killAll() {
		this.processes.forEach(ChildProcess::kill);
	}

	private ChildProcess start(Path home, String... arguments) {
		ChildProcess process = ChildProcess
			.java("-Duser.home=" + home, Notifications.class.getName(), Notifications.EXPOSED, Notifications.WRITABLE,
					"--server.port=0", "--server.address=127.0.0.1", "--gossip.transport.port=0",
					"--gossip.transport.bind-address=127.0.0.1")
			.arguments(arguments)
			.start();
		this.processes.add(process);
		return process;
	}

	private void switchOffAndKillAll(ChildProcess process) {
		MatchResult ready = process.awaitOutput(READY);
		assertThat(ready.group(2)).isEqualTo("true");
		TestNode.await("the confirmation",
				() -> Notifications.request(ready.group(1), "POST", "/notify.sms-enabled", "{'value': 'false'}")
					.statusCode() == 204);
		killAll();
	}

	@Test
	void aSoleInstanceKeepsItWithDefaultSettings() {
		switchOffAndKillAll(start(TemporaryHome.path()));
		ChildProcess next = start(TemporaryHome.path());
		assertThat(next.awaitOutput(READY).group(2)).isEqualTo("false");
		assertThat(next.output()).contains("Restored 1 cluster value from");
	}

	@Test
	void containersInFreshDirectoriesKeepItInPostgres() throws IOException {
		try (PostgresServer server = PostgresServer.start()) {
			String[] container = { "--test.url=" + server.url(), "--spring.main.cloud-platform=kubernetes",
					"--gossip.security.key=" + TestKeys.KEY, "--gossip.jdbc-seeds.enabled=true",
					"--gossip.jdbc-seeds.initialize-schema=true", "--gossip.join.timeout=3s" };
			ChildProcess first = start(freshHome(), container);
			start(freshHome(), container).awaitOutput(READY);
			switchOffAndKillAll(first);
			for (ChildProcess next : List.of(start(freshHome(), container), start(freshHome(), container))) {
				assertThat(next.awaitOutput(READY).group(2)).isEqualTo("false");
			}
		}
	}

	private static Path freshHome() throws IOException {
		return Files.createTempDirectory(TemporaryHome.path(), "container");
	}

}
