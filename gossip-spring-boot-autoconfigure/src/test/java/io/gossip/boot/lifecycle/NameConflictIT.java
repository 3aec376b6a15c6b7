package io.gossip.boot.lifecycle;

import java.util.function.Consumer;

import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** A deployment whose old and new instance have the same name. */
class NameConflictIT {

	@AutoClose
	private final ConfigurableApplicationContext seed = TestNode.run(Object.class);

	@AutoClose
	private final ConfigurableApplicationContext old = start(this.seed, TestNode::node);

	/** Starts an instance, one of whose beans runs the code when it is created. */
	private static ConfigurableApplicationContext start(ApplicationContext through,
			Consumer<ApplicationContext> constructor, String... arguments) {
		return TestNode.application(Object.class)
			.web(WebApplicationType.NONE)
			.properties("gossip.node.name=same", "gossip.seeds=" + TestNode.cluster(through).localMember().address())
			.initializers((GenericApplicationContext context) -> context.registerBean(String.class, () -> {
				constructor.accept(context);
				return "";
			}))
			.run(arguments);
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false" })
	void theNewInstanceFailsToStartAndTheOldOneStays(boolean startsEarly, boolean asksOldInstance) {
		assertThatException().isThrownBy(() -> start(asksOldInstance ? this.old : this.seed, (context) -> {
			if (startsEarly) {
				context.getBean(GossipCluster.class).view();
			}
		}).close())
			.withMessageContaining("gossipLifecycleBean")
			.withRootCauseInstanceOf(GossipException.NameConflict.class);
		awaitMember(this.old);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theRejectedNodeIsHaltedAndTheViewDoesNotStartItAgain(boolean mustJoin) {
		this.old.stop();
		try (ConfigurableApplicationContext rejected = start(this.seed, TestNode::node,
				"--gossip.join.required=" + mustJoin)) {
			rejected.stop();
			this.old.start();
			awaitMember(this.old);
			assertThatException().isThrownBy(rejected::start)
				.withRootCauseInstanceOf(GossipException.NameConflict.class);
			rejected.getBean(GossipCluster.class).view();
			assertThat(TestNode.node(rejected).phase()).isEqualTo(NodePhase.STOPPED);
		}
	}

	@Test
	void aNodeThatWasRejectedAfterAnEarlyStartGetsASecondTry() {
		try (ConfigurableApplicationContext fresh = start(this.seed, (context) -> {
			context.getBean(GossipCluster.class).view();
			this.old.close();
			context.getBean(GossipCluster.class).view();
			assertThat(TestNode.node(context).phase()).isEqualTo(NodePhase.CONFLICT);
		})) {
			awaitMember(fresh);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theNameIsFreeOnceTheOldInstanceHasLeftOrCrashed(boolean crashes) {
		if (crashes) {
			TestNode.node(this.old).halt();
		}
		else {
			this.old.getBean(GossipLifecycle.class).leave();
		}
		try (ConfigurableApplicationContext fresh = start(this.seed, TestNode::node)) {
			awaitMember(fresh);
		}
	}

	private void awaitMember(ApplicationContext context) {
		assertThat(TestNode.node(context).phase()).isEqualTo(NodePhase.JOINED);
		int startId = TestNode.cluster(context).localMember().startId();
		TestNode.await("the seed node lists it",
				() -> TestNode.cluster(this.seed)
					.view()
					.members()
					.stream()
					.anyMatch((each) -> each.startId() == startId));
	}

}
