package io.gossip.boot.values;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.gossip.ClusterValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.internal.state.ValueSites;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** The database of an application with a saved kill switch is unreachable at first. */
class SlowTableTests {

	private final JdbcDataSource database = new JdbcDataSource();

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final SimulatedCluster world = SimulatedCluster.builder().nodes(1).build();

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	@BeforeEach
	void saveTheSwitch() {
		this.world.world().invariants().clear();
		this.database.setURL(this.url);
		GossipNode first = node(null);
		first.start();
		this.world.run(Duration.ofSeconds(1));
		assertThat(first.services().changeValue("charging", "off", null).unsaved()).isNull();
		first.halt();
		this.database.setURL("jdbc:h2:mem:down;IFEXISTS=TRUE");
		this.world.after(Duration.ofSeconds(8), () -> this.database.setURL(this.url));
	}

	@AfterEach
	void stop() {
		for (ConfigurableApplicationContext context : this.contexts) {
			SimulatedApplications.stopNode(context);
			context.close();
		}
	}

	private GossipNode node(SeedProvider seeds) {
		return this.world.addNode()
			.install(GossipConfig.builder().set(Settings.VALUES_STORE, ValueStorage.JDBC).build(), seeds,
					new ValueSites(new ValueTable(this.database, "shop", true), null, null, "", true));
	}

	private <T> T start(Class<T> application, SeedProvider seeds) {
		GossipNode node = node(seeds);
		ConfigurableApplicationContext context = TestNode.application(application)
			.web(WebApplicationType.NONE)
			.initializers((GenericApplicationContext starting) -> starting.registerBean(GossipNode.class, () -> node))
			.run();
		this.contexts.add(context);
		return context.getBean(application);
	}

	@Test
	void aPutIfAbsentWhileTheBeansAreCreatedOverwritesNothing() {
		assertThat(start(PuttingADefault.class, null).values.get("charging")).contains("off");
	}

	@Test
	void runnersBeginOnlyWithTheSavedValues() {
		assertThat(start(Runner.class, null).seen).containsEntry("charging", "off");
	}

	@Test
	void anEarlyStartThatHasNotJoinedDoesNotWait() {
		Node absent = this.world.addNode();
		Duration before = this.world.now();
		Reading reading = start(Reading.class, () -> List.of(absent.address().toString()));
		assertThat(Duration.between(Instant.parse("2026-01-01T00:00:00Z").plus(before), reading.time))
			.isLessThan(Duration.ofSeconds(8));
	}

	static class PuttingADefault {

		private final ClusterValues values;

		PuttingADefault(ClusterValues values) {
			this.values = values;
			if (values.get("charging").isEmpty()) {
				values.put("charging", "on");
			}
		}

	}

	static class Reading {

		private final Instant time;

		Reading(ClusterValues values, GossipNode node) {
			values.all();
			this.time = node.services().now();
		}

	}

	static class Runner implements CommandLineRunner {

		private final GossipNode node;

		private Map<String, String> seen;

		Runner(ClusterValues injected, GossipNode node) {
			this.node = node;
		}

		/** Reads past the bean, which would wait by itself. */
		@Override
		public void run(String... arguments) {
			this.seen = this.node.cluster().values().all();
		}

	}

}
