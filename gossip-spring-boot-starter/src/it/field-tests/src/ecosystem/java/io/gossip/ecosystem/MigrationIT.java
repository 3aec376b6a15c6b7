package io.gossip.ecosystem;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Follows the guide "Migrating from Eureka" under load, forwards and back. */
@Tag("system")
class MigrationIT {

	private static final Set<Library> EUREKA = Set.of(Library.EUREKA_CLIENT);

	private static final Set<Library> BOTH = Set.of(Library.EUREKA_CLIENT, Library.GOSSIP);

	private static final Set<Library> GOSSIP = Set.of(Library.GOSSIP);

	@AutoClose
	private final Fleet fleet = new Fleet();

	private final List<Fleet.Instance> callees = new ArrayList<>();

	@AutoClose
	private Load load;

	private Fleet.Instance caller;

	private int started;

	@Test
	void noCallFailsAndAllInstancesGetTheirShareAtEveryStep() {
		// A lease of two seconds would expire while other processes start on two cores.
		List<String> settings = new ArrayList<>(Fleet.TUNED);
		settings.removeIf((setting) -> setting.contains("expiration"));
		// Eureka sends calls to an instance that is still starting, which may take long.
		settings.add("--read-timeout=1m");
		this.fleet.startEureka(settings);
		for (int i = 0; i < 3; i++) {
			this.callees.add(this.fleet.callee("quotes-" + ++this.started, EUREKA).ready());
		}
		this.caller = this.fleet.caller("caller", EUREKA).ready();
		this.load = new Load(this.caller);
		assertEvenSpread("Eureka alone");

		deployCaller(BOTH);
		deployCallees(BOTH);
		deployCallees(GOSSIP);
		assertThat(this.caller.log()).containsSubsequence("'quotes' come from Spring Cloud Eureka",
				"and gossip for those", "'quotes' come from gossip");
		deployCaller(GOSSIP);

		deployCaller(BOTH);
		deployCallees(BOTH);
		deployCallees(EUREKA);
		deployCaller(EUREKA);
	}

	private void deployCaller(Set<Library> registries) {
		Fleet.Instance old = this.caller;
		this.caller = this.fleet.caller("caller-" + ++this.started, registries).ready();
		this.load.sendTo(this.caller);
		assertEvenSpread("caller with " + registries);
		old.stop();
	}

	private void deployCallees(Set<Library> registries) {
		for (int i = 0; i < 3; i++) {
			this.callees.add(this.fleet.callee("quotes-" + ++this.started, registries).ready());
			this.load.awaitCallees(this.callees);
			Fleet.Instance old = this.callees.remove(0);
			old.takeOutOfService();
			assertEvenSpread("callee " + (i + 1) + " with " + registries);
			old.stop();
		}
	}

	private void assertEvenSpread(String step) {
		this.load.awaitCallees(this.callees);
		Map<String, Long> calls = this.load.next(300);
		System.out.println(step + ": " + calls);
		assertThat(calls.values()).as(step).hasSize(3).allMatch((count) -> count >= 80 && count <= 120);
		assertThat(this.load.since(0)).as(step).doesNotContain(Load.FAILED);
	}

}
