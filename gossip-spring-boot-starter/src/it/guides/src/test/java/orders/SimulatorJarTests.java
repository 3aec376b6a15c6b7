package orders;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.file.Path;

import io.gossip.GossipCluster;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Checks what an application gets when it adds the simulator as the documents say. */
class SimulatorJarTests {

	@Test
	void theMainJarHasNoSimulatorClass() throws URISyntaxException {
		ModuleDescriptor jar = jarOf(GossipCluster.class);
		assertThat(jar.name()).isEqualTo("io.gossip.core");
		assertThat(jar.packages()).contains("io.gossip").noneMatch((name) -> name.startsWith("io.gossip.simulator"));
	}

	@Test
	void theSimulatorJarHasNothingElse() throws URISyntaxException {
		ModuleDescriptor jar = jarOf(Simulation.class);
		assertThat(jar.name()).isEqualTo("io.gossip.simulator");
		assertThat(jar.packages()).allMatch((name) -> name.startsWith("io.gossip.simulator"));
	}

	/** Together with {@link ImporterTests}, this shows that the test kit needs no picocli. */
	@Test
	void picocliIsNotOnTheClassPath() {
		assertThatExceptionOfType(ClassNotFoundException.class).isThrownBy(() -> Class.forName("picocli.CommandLine"));
	}

	private static ModuleDescriptor jarOf(Class<?> type) throws URISyntaxException {
		Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
		return ModuleFinder.of(jar).findAll().iterator().next().descriptor();
	}

}
