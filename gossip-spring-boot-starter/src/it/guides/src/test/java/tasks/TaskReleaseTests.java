package tasks;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

import io.gossip.MemberEvent;
import io.gossip.config.Settings;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the recipe "Act once when a member is gone" with the example of the testing
 * guide, whose own test it inherits. Each node claims the task that has its index.
 */
@ExtendWith(OutputCaptureExtension.class)
class TaskReleaseTests extends TasksTests {

	@Test
	void theTaskOfACrashedOwnerIsReleasedOnce(CapturedOutput log) {
		startAndClaim();
		SimulatedNode owner = find(this::ownsJob);
		owner.crash();
		assertReleasedOnce(owner, log);
	}

	@Test
	void theTaskOfAnotherCrashedMemberIsReleasedOnce(CapturedOutput log) {
		startAndClaim();
		SimulatedNode other = find((node) -> !ownsJob(node));
		other.crash();
		assertReleasedOnce(other, log);
	}

	@Test
	void theTaskOfAnOwnerThatHasLeftIsReleasedOnce(CapturedOutput log) {
		startAndClaim();
		SimulatedNode owner = find(this::ownsJob);
		owner.leave();
		assertReleasedOnce(owner, log);
	}

	@Test
	void aMemberThatRestartsUnderItsNameLosesOnlyItsEarlierTask(CapturedOutput log) {
		startAndClaim();
		SimulatedNode restarted = this.world.node(2);
		restarted.restart();
		claim(restarted, 7);
		assertReleasedOnce(restarted, log);
		assertThat(this.world.node(0).events(MemberEvent.Failed.class)).isEmpty();
	}

	@Test
	void aGrowingClusterLosesNothingAlthoughTheOwnerSeesTheNewInstanceLate() {
		startAndClaim();
		SimulatedNode late = this.world.addNode();
		this.world.isolate(late);
		start(late);
		claim(late, late.index());
		run(12);
		assertThat(find(this::ownsJob).stateOf(late)).isNull();
		this.world.healAll();
		run(120);
		assertThat(released()).isEmpty();
		assertThat(tasks(late.index()).finish(late.index())).isTrue();
	}

	@Test
	void aLongPauseCostsTheOwnerItsTaskWhichItThenCannotFinish(CapturedOutput log) {
		startAndClaim();
		SimulatedNode paused = find(this::ownsJob);
		paused.pause(Duration.ofSeconds(40));
		assertReleasedOnce(paused, log);
		assertThat(tasks((paused.index() + 1) % 3).claim(paused.index())).isTrue();
		assertThat(tasks(paused.index()).finish(paused.index())).isFalse();
	}

	@Test
	void inAPartitionEachSideReleasesTheTasksOfTheOther() {
		startAndClaim();
		this.world.isolate(this.world.node(2));
		run(120);
		assertThat(released()).containsExactly(0, 1, 2);
	}

	@Test
	void aPartitionOfEightSecondsReleasesTheTaskOfAHealthyInstanceIfTheJobRunsAtItsEnd() {
		startAndClaim();
		Instant nextRun = find(this::ownsJob).gossipNode().diagnostics().jobs().get(0).nextTime();
		Instant now = this.instances.get(0).getBean(Clock.class).instant();
		// The run after it follows ten seconds later, just before the network heals.
		this.world.run(Duration.between(now, nextRun).plusMillis(2_100));
		SimulatedNode healthy = find((node) -> !ownsJob(node));
		this.world.isolate(healthy);
		run(8);
		this.world.healAll();
		run(60);
		assertThat(released()).contains(healthy.index());
	}

	@Test
	void aQuorumProtectsTheTasksOfTheMajority(CapturedOutput log) {
		this.world = Simulation.builder()
			.configure((node, config) -> config.set(Settings.SERVICE, "orders").set(Settings.QUORUM, 2))
			.build();
		startAndClaim();
		SimulatedNode owner = find(this::ownsJob);
		this.world.isolate(owner);
		assertReleasedOnce(owner, log);
	}

	@Test
	void aGuardedListenerIsCalledEverywhereButActsNowhereIfTheOwnerHasCrashed() {
		startAndClaim();
		find((node) -> node.cluster().ownership().owns("leader")).crash();
		run(60);
		assertThat(this.instances).flatMap((instance) -> instance.getBean(Application.GuardedListener.class).outcomes)
			.containsExactly(false, false);
	}

	@Test
	void anEvictionReachesTheOtherInstancesInVirtualTime() {
		startAndClaim();
		Cache prices = this.instances.get(0).getBean(CacheManager.class).getCache("prices");
		prices.get("tea", () -> 1);
		prices.get("milk", () -> 2);
		this.instances.get(1).getBean(Application.Prices.class).change("tea");
		run(1);
		assertThat(prices.get("tea")).isNull();
		assertThat(prices.get("milk")).isNotNull();
	}

	/** A failed assertion can leave the nodes in any state. */
	@Test
	void runningPausedAndCrashedInstancesCloseWithoutATimeoutOrWarning(CapturedOutput log) {
		startAndClaim();
		this.world.node(1).pause();
		this.world.node(2).crash();
		int before = log.length();
		stop();
		assertThat(this.instances).noneMatch(ConfigurableApplicationContext::isActive);
		assertThat(log.toString().substring(before)).doesNotContain("still running after timeout", "WARN", "ERROR");
	}

	private void startAndClaim() {
		this.world.nodes().forEach(this::start);
		this.world.nodes().forEach((node) -> claim(node, node.index()));
		run(120);
		assertThat(released()).isEmpty();
	}

	private void claim(SimulatedNode node, int task) {
		jdbc().sql("INSERT INTO tasks (id) VALUES (?)").param(task).update();
		assertThat(tasks(node.index()).claim(task)).isTrue();
	}

	private void assertReleasedOnce(SimulatedNode node, CapturedOutput log) {
		run(120);
		assertThat(released()).containsExactly(node.index());
		assertThat(log).containsOnlyOnce("abandoned tasks");
	}

	private List<Integer> released() {
		return jdbc().sql("SELECT id FROM tasks WHERE worker IS NULL ORDER BY id").query(Integer.class).list();
	}

	private boolean ownsJob(SimulatedNode node) {
		return node.cluster().localMember().equals(node.gossipNode().diagnostics().jobs().get(0).owner());
	}

	private SimulatedNode find(Predicate<SimulatedNode> condition) {
		return this.world.nodes().stream().filter(condition).findFirst().orElseThrow();
	}

	private JdbcClient jdbc() {
		return this.instances.get(0).getBean(JdbcClient.class);
	}

	private void run(int seconds) {
		this.world.run(Duration.ofSeconds(seconds));
	}

}
