package io.gossip.internal.feature.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.Subscription;
import io.gossip.config.InstanceStatus;
import io.gossip.simulator.SimulatedNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Every gain of a key is followed by a loss, also when its watch is closed. */
class ClosedWatchTests {

	private static final String KEY = "tenant";

	private final Fleet fleet = new Fleet((node) -> node.cluster().ownership()).start(2);

	private final List<String> heard = new ArrayList<>();

	private SimulatedNode owner;

	private SimulatedNode other;

	@BeforeEach
	void findTheOwner() {
		int index = ownership(this.fleet.get(0)).owns(KEY) ? 0 : 1;
		this.owner = this.fleet.get(index);
		this.other = this.fleet.get(1 - index);
	}

	private static Ownership ownership(SimulatedNode node) {
		return node.cluster().ownership();
	}

	/** Returns a listener that starts at once, and takes some seconds to stop. */
	private Consumer<OwnerChanged> worker(String name, SimulatedNode node, double stopSeconds) {
		return (change) -> {
			if (change.isLocal()) {
				this.heard.add(name + " started");
			}
			else if (node.cluster().localMember().equals(change.previous())) {
				Fleet.block(node, stopSeconds);
				this.heard.add(name + " stopped");
			}
		};
	}

	private Subscription watch(String name, SimulatedNode node, double stopSeconds) {
		return ownership(node).watch(KEY, worker(name, node, stopSeconds));
	}

	@Test
	void theOwnersListenerHearsOfOneLossAndTheKeyStaysWhereItIs() {
		List<OwnerChanged> changes = new ArrayList<>();
		Subscription watch = ownership(this.owner).watch(KEY, changes::add);
		this.fleet.run(1);
		watch.close();
		watch.close();
		this.fleet.run(1);
		assertThat(ownership(this.owner).owns(KEY)).isTrue();
		this.owner.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.run(1);
		assertThat(changes).containsExactly(new OwnerChanged(KEY, null, this.owner.cluster().localMember(), true),
				new OwnerChanged(KEY, this.owner.cluster().localMember(), null, false));
	}

	@Test
	void aListenerThatHasNotGainedTheKeyHearsNothingAfterTheClose() {
		List<OwnerChanged> changes = new ArrayList<>();
		Subscription elsewhere = ownership(this.other).watch(KEY, changes::add);
		this.fleet.run(1);
		changes.clear();
		elsewhere.close();
		ownership(this.owner).watch(KEY, changes::add).close();
		this.fleet.stop(this.owner);
		this.fleet.run(1);
		assertThat(changes).isEmpty();
	}

	@Test
	void aHandoverWaitsUntilTheListenerOfAClosedWatchHasStopped() {
		Subscription watch = watch("old", this.owner, 5);
		watch("successor", this.other, 0);
		this.fleet.run(1);
		watch.close();
		this.owner.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.run(10);
		assertThat(this.heard).containsExactly("old started", "old stopped", "successor started");
	}

	@Test
	void aNewWatchGainsTheKeyOnlyAfterEveryClosedOneHasStopped() {
		Subscription slow = watch("slow", this.owner, 5);
		Subscription quick = watch("quick", this.owner, 1);
		this.fleet.run(1);
		this.heard.clear();
		slow.close();
		quick.close();
		watch("dropped", this.owner, 0).close();
		watch("new", this.owner, 0);
		this.fleet.run(10);
		assertThat(this.heard).containsExactly("quick stopped", "slow stopped", "new started");
	}

	@Test
	void subscribersHearOfTheLossBeforeTheGainOfTheNextWatch() {
		ownership(this.owner).subscribe(worker("subscriber", this.owner, 2));
		Subscription watch = ownership(this.owner).watch(KEY);
		this.fleet.run(1);
		watch.close();
		assertThat(ownership(this.owner).watch(KEY)).isNotSameAs(watch);
		this.fleet.run(5);
		assertThat(this.heard).containsExactly("subscriber started", "subscriber stopped", "subscriber started");
	}

	@Test
	void aListenerThatHangsAfterTheCloseIsNamedInAWarning() {
		Subscription watch = watch("stuck", this.owner, 60);
		this.fleet.run(1);
		watch.close();
		List<String> warnings = new ArrayList<>();
		this.fleet.world.after(Duration.ofSeconds(40), () -> warnings.addAll(this.fleet.warnings()));
		this.fleet.run(70);
		assertThat(warnings).singleElement().asString().contains("A listener for key 'tenant' has not returned");
	}

}
