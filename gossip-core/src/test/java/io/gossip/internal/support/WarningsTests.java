package io.gossip.internal.support;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class WarningsTests {

	private final AtomicLong nowNanos = new AtomicLong();

	private final Warnings warnings = new Warnings(this.nowNanos::get, () -> "orders-1");

	@AutoClose
	private final CapturedLog log = new CapturedLog();

	private void pass(int seconds) {
		this.nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
	}

	@Test
	void aWarningIsLoggedOnceForAsLongAsItsCauseIsObserved() {
		for (int i = 0; i < 10; i++) {
			this.warnings.raise(Warning.OTHER_KEY, "peer " + i);
			pass(100);
		}
		assertThat(this.warnings.texts()).containsExactly("peer 9");
		pass(20);
		assertThat(this.warnings.texts()).isEmpty();
		this.warnings.raise(Warning.OTHER_KEY, "peer 10");
		assertThat(this.log.linesWith("'orders-1': peer")).hasSize(2);
	}

	@Test
	void anotherProblemWithTheSameSubjectIsLoggedToo() {
		List.of("one", "one", "two").forEach((text) -> this.warnings.set(Warning.INTEGRATION, "flags", text));
		assertThat(this.warnings.texts()).containsExactly("two");
		assertThat(this.log.linesWith("'orders-1'")).hasSize(2);
	}

	@Test
	void anIncidentOfAnIntegrationKeepsItsFirstTextAndOutlivesARunOfTheNode() {
		for (String text : List.of("one", "two")) {
			this.warnings.raiseKeepingText(Warning.INTEGRATION_INCIDENT, "keys", text);
			this.warnings.reset();
			pass(599);
			assertThat(this.warnings.texts()).containsExactly("one");
		}
		pass(1);
		this.warnings.raiseKeepingText(Warning.INTEGRATION_INCIDENT, "keys", "three");
		assertThat(this.warnings.texts()).containsExactly("three");
		assertThat(this.log.linesWith("'orders-1'")).hasSize(2);
	}

	@Test
	void onlyTheWarningsOfIntegrationsOutliveARunOfTheNode() {
		this.warnings.set(Warning.INTEGRATION, "flags", "invalid value");
		this.warnings.raise(Warning.ISOLATED, "isolated");
		assertThat(this.warnings.texts()).containsExactly("isolated", "invalid value");
		this.warnings.reset();
		assertThat(this.warnings.texts()).containsExactly("invalid value");
	}

}
