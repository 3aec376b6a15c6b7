package io.gossip.internal.feature.values;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.ClusterValue;
import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.GossipException;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.TemporaryHome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What an operator learns about the values of a simulated cluster. */
class NodeValuesTests {

	private final Path directory = TemporaryHome.path().resolve("state");

	private final Simulation world = Simulation.builder()
		.nodes(2)
		.seedNodes(1)
		.configure((node, config) -> config.set(Settings.VALUES_STORE, ValueStorage.FILE)
			.set(Settings.STATE_DIRECTORY, this.directory))
		.build();

	private final GossipNode one = this.world.node(0).gossipNode();

	private final GossipNode two = this.world.node(1).gossipNode();

	private final ClusterValues values = this.one.cluster().values();

	@BeforeEach
	void start() {
		this.one.start();
		this.two.start();
		this.world.run(Duration.ofSeconds(5));
	}

	/** Adds flags that take 64 bytes each. */
	private void addFlags(int from, int to) {
		IntStream.range(from, to).forEach((i) -> {
			this.values.put("notifications.tenant-" + (10_000 + i), "true");
			this.world.run(Duration.ofMillis(50));
		});
		this.world.run(Duration.ofSeconds(1));
	}

	@Test
	void theSimulatorSavesNoValuesWhateverItsSettings() {
		assertThat(this.one.services().changeValue("sms", "off", null).unsaved()).isNull();
		this.one.close();
		assertThat(this.directory).isDirectoryNotContaining("glob:**.values");
		assertThat(this.directory.resolveSibling(".gossip")).doesNotExist();
	}

	@Test
	void allMembersWarnFromEightyPercentAndAFlagOfAFullMapCanStillBeSwitched() {
		addFlags(0, 819);
		assertThat(this.two.diagnostics().status().warnings()).isEmpty();
		addFlags(819, 820);
		assertThat(this.two.diagnostics().status().warnings()).singleElement()
			.asString()
			.contains("80 % of their 64 KB");
		addFlags(820, 1024);
		assertThatExceptionOfType(GossipException.LimitReached.class).isThrownBy(() -> this.values.put("new", ""));
		assertThatExceptionOfType(GossipException.LimitReached.class)
			.isThrownBy(() -> this.values.put("notifications.tenant-10000", "true" + "9".repeat(9)));
		this.values.put("notifications.tenant-10000", "true" + "8".repeat(8));
		this.values.put("notifications.tenant-10001", "false");
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.two.cluster().values().get("notifications.tenant-10001")).contains("false");

		this.values.all().keySet().stream().limit(206).forEach((key) -> {
			this.values.remove(key);
			this.world.run(Duration.ofMillis(50));
		});
		assertThat(this.one.diagnostics().status().warnings()).isEmpty();
	}

	@Test
	void aRefusalForTheRateGivesTheRate() {
		assertThatExceptionOfType(GossipException.LimitReached.class)
			.isThrownBy(() -> IntStream.range(0, 300).forEach((i) -> this.values.put("key", "" + i)))
			.withMessageContaining("20 changes per second after a burst of 200");
	}

	@Test
	void everyMemberLogsTheUserAndThePreviousValue() {
		this.values.put("sms", "on");
		this.world.run(Duration.ofSeconds(1));
		try (CapturedLog log = new CapturedLog()) {
			assertThat(this.one.services().changeValue("sms", "off", "alice").previous()).isEqualTo("on");
			this.world.run(Duration.ofSeconds(1));
			assertThat(log.text().lines().filter((line) -> line.contains("'sms'"))).hasSize(2)
				.allMatch((line) -> line
					.matches(".*'sms' was set to 'off' by the user 'alice' on node-0 at .*, and was 'on' before"));
		}
	}

	@Test
	void aWriteOfTheSameTextChangesTheUserButIsNoEvent() {
		List<ClusterValueChanged> changes = new ArrayList<>();
		this.two.cluster().values().subscribe(changes::add);
		for (String user : List.of("alice", "bob")) {
			this.one.services().changeValue("sms", "off", user);
			this.world.run(Duration.ofSeconds(1));
		}
		assertThat(this.two.cluster().values().entries().get("sms").user()).isEqualTo("bob");
		assertThat(changes).extracting(ClusterValueChanged::user).containsExactly("alice");
	}

	@ParameterizedTest
	@CsvSource({ "ops (night), ops (night)", "'a\nb', a b", "山田, 山田",
			"a-very-long-name.of-a-service-account@subdomain.example.org,"
					+ " a-very-long-name.of-a-service-account@subdomain.exampl" })
	void anyUserFitsNextToTheWriter(String user, String shown) {
		this.one.services().changeValue("sms", "off", user);
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.two.cluster().values().entries().get("sms"))
			.extracting(ClusterValue::writer, ClusterValue::user)
			.containsExactly("node-0", shown);
	}

}
