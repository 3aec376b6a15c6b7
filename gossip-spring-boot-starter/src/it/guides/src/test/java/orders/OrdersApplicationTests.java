package orders;

import java.lang.module.ModuleFinder;
import java.nio.file.Path;

import io.gossip.ClusterJobs;
import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.Topic;
import io.gossip.boot.JsonCodec;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests of an application, as the documents show them. The build puts each block in
 * place of the {@code // docs:} comment that has its words.
 */
@SpringBootTest
@ExtendWith(OutputCaptureExtension.class)
class OrdersApplicationTests {

	@Test
	void theNodeOfATestListensOnLoopbackAndMeetsNobody(@Autowired GossipCluster cluster) {
		assertThat(cluster.localMember().address().isLoopback()).isTrue();
		assertThat(cluster.view().size()).isOne();
	}

	@Test
	void theJarsHaveStableModuleNames() throws Exception {
		assertThat(moduleOf(GossipCluster.class)).isEqualTo("io.gossip.core");
		assertThat(moduleOf(JsonCodec.class)).isEqualTo("io.gossip.boot");
	}

	private static String moduleOf(Class<?> type) throws Exception {
		Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
		return ModuleFinder.of(jar).findAll().iterator().next().descriptor().name();
	}

	// docs: MemberEvent.Failed(member

	// docs: void aPriceIsLogged

	// docs: void resetFlags

	@RepeatedTest(2)
	void noFlagLeaksFromOneTestIntoTheNext(@Autowired ClusterValues values) {
		assertThat(values.all()).isEmpty();
		values.put("checkout.flow", "new");
	}

	@RepeatedTest(2)
	void noJobStaysPausedForTheNextTest(@Autowired ClusterJobs jobs, @Autowired GossipNode node) {
		assertThat(node.diagnostics().jobs()).isNotEmpty().allMatch((job) -> job.pause() == null);
		jobs.pause("report");
	}

	@Nested
	@SpringBootTest(properties = "gossip.enabled=false")
	class SwitchedOff {

		@Test
		void theClusterHasOneMember(@Autowired GossipCluster cluster) {
			assertThat(cluster.view().size()).isOne();
		}

	}

}
