package io.gossip.internal.ownership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.Locale;
import java.util.stream.IntStream;

import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures and prints the figures for rolling deployments in {@code singleton-jobs.md}.
 */
class OwnershipFiguresTests {

	private static final Path GUIDE = Path.of("../gossip-spring-boot-starter/docs/singleton-jobs.md");

	private static final int KEYS = 500;

	private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

	/** The time from the start of one new instance to that of the next. */
	private static final Duration STEP = Duration.ofSeconds(20);

	private final int[] owners = new int[KEYS];

	private Simulation world;

	private boolean hadTwoOwners;

	@ParameterizedTest
	@CsvSource({ "3,5", "10,5", "3,1", "10,1" })
	void theGuideHasTheFiguresOfARollingDeployment(int instances, int settlingSeconds) throws IOException {
		// The seed belongs to another service, so that it is not replaced.
		this.world = Simulation.builder()
			.nodes(instances + 1)
			.seeds(1)
			.config(GossipConfig.builder().set(Settings.SETTLING_TIME, Duration.ofSeconds(settlingSeconds)).build())
			.configure((node, config) -> config.set(Settings.SERVICE, (node.index() == 0) ? "gateway" : "orders"))
			.build();
		this.world.startConverged();
		for (int i = 1; i <= instances; i++) {
			SimulatedNode old = this.world.node(i);
			watch(old);
			this.world.after(STEP.multipliedBy(i - 1L), () -> replace(old));
		}
		long samples = STEP.multipliedBy(instances).dividedBy(SAMPLE_INTERVAL);
		long unowned = 0;
		int longestGap = 0;
		int[] gaps = new int[KEYS];
		for (long sample = 0; sample < samples; sample++) {
			this.world.run(SAMPLE_INTERVAL);
			for (int key = 0; key < KEYS; key++) {
				gaps[key] = (this.owners[key] == 0) ? gaps[key] + 1 : 0;
				unowned += Math.min(gaps[key], 1);
				longestGap = Math.max(longestGap, gaps[key]);
			}
		}
		String row = String.format(Locale.ROOT, "| %d | %d s | %.1f %% | %.1f s | %s |", instances, settlingSeconds,
				100.0 * unowned / samples / KEYS, longestGap * SAMPLE_INTERVAL.toMillis() / 1000.0,
				this.hadTwoOwners ? "sometimes" : "never");
		System.out.println(row);
		assertThat(Files.readAllLines(GUIDE)).contains(row);
	}

	/** Like Kubernetes by default: once the new instance is ready, the old one stops. */
	private void replace(SimulatedNode old) {
		SimulatedNode fresh = this.world.addNode();
		watch(fresh);
		fresh.gossipNode().services().putLibraryMetadata(ServiceMetadata.READY, "false");
		fresh.start();
		this.world.after(Duration.ofSeconds(1), () -> {
			fresh.gossipNode().services().putLibraryMetadata(ServiceMetadata.READY, null);
			old.gossipNode().drain();
			this.world.after(Duration.ofSeconds(2), old::leave);
		});
	}

	private void watch(SimulatedNode node) {
		BitSet owned = new BitSet();
		IntStream.range(0, KEYS).forEach((key) -> node.cluster().ownership().watch("key-" + key, (change) -> {
			if (change.isLocal() != owned.get(key)) {
				owned.flip(key);
				this.owners[key] += change.isLocal() ? 1 : -1;
				this.hadTwoOwners |= this.owners[key] > 1;
			}
		}));
	}

}
