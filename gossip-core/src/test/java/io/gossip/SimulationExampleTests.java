package io.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The simulator example of docs/testing.md, and a zone that fails. They are outside the
 * simulator's package, as the tests of an application are.
 */
class SimulationExampleTests {

	@Test
	void anotherInstanceTakesOverAJobAndAnnouncesIt() {
		Simulation world = Simulation.builder().nodes(3).seed(7).build();
		List<Importer> importers = world.nodes().stream().map((node) -> new Importer(node.cluster())).toList();
		Predicate<SimulatedNode> isOwner = (node) -> node.cluster().ownership().owns("importer");
		world.startConverged();
		world.run(Duration.ofSeconds(10));

		SimulatedNode first = world.nodes().stream().filter(isOwner).findFirst().orElseThrow();
		first.crash();
		world.run(Duration.ofSeconds(20));

		assertThat(world.nodes()).filteredOn(isOwner).hasSize(1).doesNotContain(first);
		assertThat(importers).anyMatch((importer) -> importer.announcements.size() == 2);
	}

	@Test
	void aZoneThatFailsIsReportedMemberByMember() {
		Simulation world = Simulation.builder().nodes(9).zones(3).seed(7).build();
		world.startConverged();
		Departures departures = new Departures();
		world.node(0).cluster().subscribe(departures);
		world.failZone(2);
		world.run(Duration.ofMinutes(10));
		assertThat(departures.names()).containsExactly("node-2", "node-5", "node-8");
	}

	@Test
	void theDocumentationShowsExactlyThisExample() throws IOException {
		Path root = Path.of("").toAbsolutePath();
		root = Files.exists(root.resolve("gossip-core")) ? root : root.getParent();
		Path self = root.resolve("gossip-core/src/test/java/io/gossip/SimulationExampleTests.java");
		String body = Files.readString(self)
			.lines()
			.dropWhile((line) -> !line.startsWith("\t\tSimulation world"))
			.takeWhile((line) -> !line.equals("\t}"))
			.map((line) -> line.replaceFirst("^\t\t", ""))
			.collect(Collectors.joining("\n"));
		assertThat(body).contains("crash()");
		assertThat(Files.readString(root.resolve("gossip-spring-boot-starter/docs/testing.md")))
			.contains("```java\n" + body + "\n```");
	}

	/** Collects the names of failed members. */
	private static final class Departures implements Consumer<ClusterEvent> {

		private final Set<String> names = new TreeSet<>();

		@Override
		public void accept(ClusterEvent event) {
			if (event instanceof MemberEvent.Failed failed) {
				this.names.add(failed.member().name());
			}
		}

		Set<String> names() {
			return this.names;
		}

	}

	private static class Importer {

		final List<String> announcements = new CopyOnWriteArrayList<>();

		Importer(GossipCluster cluster) {
			Topic<String> imports = cluster.topic("imports", Codec.string());
			imports.subscribe((message) -> this.announcements.add(message.payload()));
			cluster.ownership().watch("importer", (change) -> {
				if (change.isLocal()) {
					imports.publish(cluster.localMember().name() + " took over");
				}
			});
		}

	}

}
