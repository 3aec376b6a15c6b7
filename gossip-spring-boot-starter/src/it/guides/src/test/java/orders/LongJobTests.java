package orders;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.jobs.GossipJobsAutoConfiguration;
import io.gossip.diagnostics.JobStatus;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the guide's example of a long job that ends early. The build puts the block in
 * place of the {@code // docs:} comment that has its words.
 */
class LongJobTests {

	@Test
	void anEndlessRunCountsAsFinishedBeforeTheShutdownStopsItsBean() throws Exception {
		Export export;
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Export.class)
			.web(WebApplicationType.NONE)
			.run("--spring.config.name=none", "--gossip.enabled=false", "--gossip.values.store=memory")) {
			export = context.getBean(Export.class);
			export.firstBatch.get(1, TimeUnit.MINUTES);
		}
		assertThat(export.outcomeAtStop).isEqualTo(JobStatus.Outcome.SUCCEEDED);
	}

	/** Has batches without end, and ignores the interrupt of a shutdown that gives up. */
	@ImportAutoConfiguration({ GossipAutoConfiguration.class, GossipJobsAutoConfiguration.class })
	static class Export implements SmartLifecycle {

		private final CompletableFuture<Void> firstBatch = new CompletableFuture<>();

		private final ConfigurableApplicationContext context;

		private final GossipNode node;

		private volatile JobStatus.Outcome outcomeAtStop;

		private volatile boolean isRunning;

		Export(ConfigurableApplicationContext context, GossipNode node) {
			this.context = context;
			this.node = node;
		}

		// docs: void exportOrders()

		private boolean exportNextBatch() {
			this.firstBatch.complete(null);
			return true;
		}

		@Override
		public void start() {
			this.isRunning = true;
		}

		@Override
		public void stop() {
			this.outcomeAtStop = this.node.diagnostics().jobs().getFirst().lastRun().outcome();
			this.isRunning = false;
		}

		@Override
		public boolean isRunning() {
			return this.isRunning;
		}

	}

}
