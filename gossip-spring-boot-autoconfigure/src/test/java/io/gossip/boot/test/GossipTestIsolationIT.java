package io.gossip.boot.test;

import java.time.Duration;
import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.GossipConnectionDetails;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests the isolation of test nodes from a real cluster. The profile "production" has
 * settings as in a real {@code application.yml}: a fixed port, seeds, and a key and an
 * advertised address whose placeholders are not set.
 */
class GossipTestIsolationIT {

	@Test
	void aTestStillNeedsTheVariablesInTheNodeName() {
		assertThatIllegalStateException()
			.isThrownBy(() -> new TestContextManager(Named.class).getTestContext().getApplicationContext())
			.havingRootCause()
			.withMessageContainingAll("node.name", "${pod-name}");
	}

	@Test
	void aTestIsIsolatedFromTheApplicationJsonButKeepsItsOwnProperties() {
		System.setProperty("spring.application.json", """
				{"gossip": {"seeds": ["127.0.0.1:1"], "cluster": "json", "security": {"key": "%s"}}}""".formatted(KEY));
		TestContext test = new TestContextManager(WithJson.class).getTestContext();
		try {
			assertThat(test.getApplicationContext().getBean(SeedProvider.class).seeds()).isEmpty();
			GossipConfig config = test.getApplicationContext().getBean(GossipConfig.class);
			assertThat(config.isEncrypted()).isFalse();
			assertThat(config.get(Settings.CLUSTER)).isEqualTo("json");
			assertThat(config.get(Settings.ADVERTISE_ADDRESS)).isEqualTo("192.0.2.7");
		}
		finally {
			System.clearProperty("spring.application.json");
			test.markApplicationContextDirty(null);
		}
	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
	@ActiveProfiles("production")
	class ATest {

		@Test
		void isIsolatedFromTheClusterOfTheConfigurationFiles(@Autowired GossipConfig config,
				@Autowired SeedProvider seeds, @Autowired GossipCluster cluster) {
			assertThat(config.get(Settings.PORT)).isZero();
			assertThat(config.get(Settings.BIND_ADDRESS)).isEqualTo("127.0.0.1");
			assertThat(seeds.seeds()).isEmpty();
			assertThat(cluster.localMember().address().port()).isNotIn(0, 7999);
		}

		@Test
		void hasNoPartInTheStateOfTheApplication(@Autowired GossipConfig config) {
			assertThat(config.find(Settings.STATE_DIRECTORY).orElse(null)).isNull();
			assertThat(config.get(Settings.VALUES_STORE)).isEqualTo(ValueStorage.MEMORY);
		}

		@Test
		void needsNeitherTheKeyNorTheAdvertisedAddressOfTheApplication(@Autowired GossipNode node) {
			assertThat(node.cluster().localMember().address().host()).isEqualTo("127.0.0.1");
			assertThat(node.config().isEncrypted()).isFalse();
			assertThat(node.awaitJoined(Duration.ofSeconds(30))).isTrue();
		}

		@Test
		void keepsAllOtherSettings(@Autowired GossipConfig config) {
			assertThat(config.get(Settings.CLUSTER)).isEqualTo("production");
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE,
			properties = { "gossip.seeds=127.0.0.1:1", "gossip.security.key=" + KEY })
	@ActiveProfiles("production")
	class ATestWithPropertiesOfItsOwn {

		@Test
		void getsThem(@Autowired GossipConfig config, @Autowired SeedProvider seeds) {
			assertThat(seeds.seeds()).containsExactly("127.0.0.1:1");
			assertThat(config.get(Settings.KEY)).isEqualTo(KEY);
			assertThat(config.get(Settings.PORT)).isZero();
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
	@TestPropertySource(properties = { "gossip.seeds=127.0.0.1:2", "gossip.transport.advertise-address=192.0.2.1" })
	@ActiveProfiles("production")
	class ATestWithAPropertySource {

		@Test
		void getsIt(@Autowired SeedProvider seeds) {
			assertThat(seeds.seeds()).containsExactly("127.0.0.1:2");
		}

		@Test
		void needsNoKeyForAnAdvertisedAddressOfItsOwn(@Autowired GossipNode node) {
			assertThat(node.cluster().localMember().address().host()).isEqualTo("192.0.2.1");
			assertThat(node.config().isEncrypted()).isFalse();
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
	@ActiveProfiles("production")
	class ATestWithDynamicProperties {

		@DynamicPropertySource
		static void seeds(DynamicPropertyRegistry registry) {
			registry.add("gossip.seeds", () -> "127.0.0.1:3");
			registry.add("cluster-secret", () -> KEY);
		}

		@Test
		void getsTheKeyWhosePlaceholderItSets(@Autowired GossipConfig config) {
			assertThat(config.get(Settings.KEY)).isEqualTo(KEY);
		}

		@Test
		void getsThem(@Autowired SeedProvider seeds) {
			assertThat(seeds.seeds()).containsExactly("127.0.0.1:3");
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE,
			properties = { "gossip.test.isolated=false", "gossip.transport.bind-address=127.0.0.1",
					"gossip.transport.port=0", "gossip.node.state-directory=", "cluster-secret=" + KEY,
					"pod-address=127.0.0.1", "gossip.values.store=memory" })
	@ActiveProfiles("production")
	class ATestThatIsNotIsolated {

		@Test
		void getsTheConfigurationFiles(@Autowired SeedProvider seeds) {
			assertThat(seeds.seeds()).containsExactly("127.0.0.1:4", "file:target/no-such-seeds");
		}

	}

	@Nested
	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE,
			properties = { "gossip.test.isolated=false", "gossip.transport.bind-address=127.0.0.1",
					"gossip.transport.port=0", "spring.config.name=none" })
	class ATestThatIsNotIsolatedAndNamesNoStore {

		@Test
		void savesNoValues(@Autowired GossipNode node) {
			assertThat(node.config().get(Settings.VALUES_STORE)).isEqualTo(ValueStorage.MEMORY);
		}

	}

	@Nested
	@SpringBootTest(classes = { Application.class, SeedsOfARealCluster.class },
			webEnvironment = SpringBootTest.WebEnvironment.NONE)
	class ATestOfAnApplicationWithASeedProvider {

		@Test
		void asksItForNoSeeds(@Autowired SeedsOfARealCluster seeds, @Autowired GossipNode node) {
			assertThat(seeds.isAskedBy(node)).isFalse();
		}

	}

	@Nested
	@SpringBootTest(classes = { Application.class, SeedsOfARealCluster.class },
			webEnvironment = SpringBootTest.WebEnvironment.NONE, properties = "gossip.test.seed-beans=true")
	class ATestThatWantsTheSeedsOfBeans {

		@Test
		void getsThem(@Autowired SeedsOfARealCluster seeds, @Autowired GossipNode node) {
			assertThat(seeds.isAskedBy(node)).isTrue();
		}

	}

	@Nested
	@SpringBootTest(classes = { Application.class, DetailsOfARealCluster.class },
			webEnvironment = SpringBootTest.WebEnvironment.NONE)
	class ATestOfAnApplicationWithConnectionDetails {

		@Test
		void asksThemForNoSeeds(@Autowired DetailsOfARealCluster details, @Autowired GossipNode node) {
			assertThat(details.isAskedBy(node)).isFalse();
		}

	}

	@Nested
	@SpringBootTest(classes = { Application.class, KeyInCode.class },
			webEnvironment = SpringBootTest.WebEnvironment.NONE,
			properties = "gossip.security.previous-key=" + OTHER_KEY)
	class ATestThatSetsOnlyThePreviousKey {

		@Test
		void getsIt(@Autowired GossipConfig config) {
			assertThat(config.get(Settings.PREVIOUS_KEY)).isEqualTo(OTHER_KEY);
		}

	}

	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
	@ActiveProfiles({ "production", "named" })
	static class Named {

	}

	@SpringBootTest(classes = Application.class, webEnvironment = SpringBootTest.WebEnvironment.NONE,
			properties = "gossip.transport.advertise-address=192.0.2.7")
	static class WithJson {

	}

	static class KeyInCode implements GossipConfigCustomizer {

		@Override
		public void customize(GossipConfig.Builder builder) {
			builder.set(Settings.KEY, KEY);
		}

	}

	/** Seeds of a real cluster, which record whether a node asks for them. */
	abstract static class RealCluster {

		private volatile boolean isAsked;

		List<String> ask() {
			this.isAsked = true;
			return List.of();
		}

		/** Waits until a node has joined. Returns whether it has asked for the seeds. */
		boolean isAskedBy(GossipNode node) {
			assertThat(node.awaitJoined(Duration.ofSeconds(30))).isTrue();
			return this.isAsked;
		}

	}

	static class SeedsOfARealCluster extends RealCluster implements SeedProvider {

		@Override
		public List<String> seeds() {
			return ask();
		}

	}

	static class DetailsOfARealCluster extends RealCluster implements GossipConnectionDetails {

		@Override
		public List<String> getSeeds() {
			return ask();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	static class Application {

	}

}
