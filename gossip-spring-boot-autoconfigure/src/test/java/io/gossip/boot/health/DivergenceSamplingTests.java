package io.gossip.boot.health;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.config.AdvancedSettings;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the verdict does not depend on the requests for health. The application runs
 * on a node that is diverged while there are four members, because it has room for three.
 */
class DivergenceSamplingTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications(Simulation.builder()
		.configure((node, config) -> config.set(AdvancedSettings.MAX_MEMBERS, (node.index() == 2) ? 3 : 4)));

	private final SimulatedNode fourth = this.applications.world().node(3);

	private ConfigurableApplicationContext context;

	private GossipHealthIndicator indicator;

	@BeforeEach
	void start() {
		this.applications.start(Object.class);
		this.applications.start(Object.class);
		this.context = this.applications.start(WithHealth.class, "--gossip.health.diverged-status=DOWN");
		this.indicator = this.context.getBean(GossipHealthIndicator.class);
		this.fourth.start();
	}

	@Test
	void theFirstRequestEverReportsADivergenceThatHasLasted() {
		this.applications.run(80);
		assertDiverged();
	}

	@Test
	void rareRequestsDoNotAddUpShortEpisodes() {
		this.applications.run(30);
		assertDifferentButNotDiverged();
		this.fourth.leave();
		this.applications.run(3600);
		this.fourth.restart();
		this.applications.run(30);
		assertDifferentButNotDiverged();
		this.applications.run(50);
		assertDiverged();
	}

	@Test
	void aNodeThatHasLeftIsNotDivergedEvenBeforeTheNextSample() {
		this.applications.run(81);
		assertDiverged();
		this.applications.world().node(2).gossipNode().leave();
		assertThat(this.indicator.health().getDetails()).containsEntry("phase", "left")
			.containsEntry("diverged", false);
	}

	@Test
	void theSamplingContinuesWhenAStoppedContextIsStartedAgain() {
		this.applications.stop(this.context);
		this.context.start();
		this.applications.run(80);
		assertDiverged();
	}

	/** The node outlives the bean if it belongs to a parent context. */
	@Test
	void theSamplingEndsWhenTheBeansAreDestroyed() {
		((DefaultListableBeanFactory) this.context.getBeanFactory()).destroySingleton("gossipHealthContributor");
		this.applications.run(80);
		assertDifferentButNotDiverged();
	}

	private void assertDiverged() {
		Health health = this.indicator.health();
		assertThat(health.getDetails()).containsEntry("diverged", true);
		assertThat(health.getStatus()).isEqualTo(Status.DOWN);
	}

	private void assertDifferentButNotDiverged() {
		Health health = this.indicator.health();
		assertThat(health.getDetails()).containsEntry("divergence", 1.0).containsEntry("diverged", false);
		assertThat(health.getStatus()).isEqualTo(Status.UP);
	}

	@ImportAutoConfiguration(GossipHealthAutoConfiguration.class)
	static class WithHealth {

	}

}
