package io.gossip.boot.revocation;

import java.util.List;
import java.util.Map;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what health and the meters show of the revocations and their store. */
class RevocationFiguresTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final ConfigurableApplicationContext context = this.applications.start(Store.class);

	private final Store store = this.context.getBean(Store.class);

	@Test
	void theListAgesAndBecomesUnconfirmedUntilTheStoreIsBack() {
		this.store.isDown = true;
		this.applications.run(90);
		assertThat(health()).containsEntry("confirmed", false)
			.containsEntry("ageMillis", Math.round(1000 * meter("age")));
		assertThat(health().get("problem")).asString().contains("planted outage");
		assertThat(meter("unconfirmed")).isOne();
		assertThat(meter("age")).isBetween(90.0, 100.0);
		this.store.isDown = false;
		this.applications.run(30);
		assertThat(health()).containsEntry("confirmed", true).doesNotContainKey("problem");
		assertThat(meter("unconfirmed")).isZero();
		assertThat(meter("age")).isLessThan(30);
		assertThat(meter("failures")).isPositive().isEqualTo(this.store.failures);
		assertThat(meter("reads")).isEqualTo(this.store.reads);
	}

	@Test
	void aRevocationThatAnOldBackupLacksIsLostUntilItIsRepeated() {
		Revocations revocations = this.context.getBean(Revocations.class);
		revocations.revoke("billing-1", "key leaked");
		this.store.list = RevocationList.NONE;
		this.applications.run(30);
		assertThat(health()).containsEntry("revoked", List.of()).containsEntry("lost", List.of("billing-1"));
		assertThat(List.of(meter("nodes"), meter("lost"))).containsExactly(0.0, 1.0);
		revocations.revoke("billing-1", "key leaked");
		assertThat(health()).containsEntry("revoked", List.of("billing-1")).doesNotContainKey("lost");
		assertThat(List.of(meter("nodes"), meter("lost"))).containsExactly(1.0, 0.0);
	}

	private Map<String, Object> health() {
		return this.context.getBean(RevocationHealthIndicator.class).health().getDetails();
	}

	private double meter(String name) {
		MeterRegistry registry = new SimpleMeterRegistry();
		this.context.getBean(RevocationMeters.class).bindTo(registry);
		return registry.get("gossip.revocation." + name).meter().measure().iterator().next().getValue();
	}

	@ImportAutoConfiguration(GossipRevocationAutoConfiguration.class)
	static class Store implements RevocationStore {

		private RevocationList list = RevocationList.NONE;

		private boolean isDown;

		private int reads;

		private int failures;

		@Override
		public RevocationList read() {
			this.reads++;
			if (this.isDown) {
				this.failures++;
				throw new IllegalStateException("planted outage");
			}
			return this.list;
		}

		@Override
		public boolean replace(RevocationList expected, RevocationList next) {
			this.list = next;
			return true;
		}

	}

}
