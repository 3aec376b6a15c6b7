package io.gossip.boot.revocation;

import java.time.Duration;
import java.util.function.Supplier;

import io.gossip.revocation.RevocationStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;

/** The meters of the revocations. */
class RevocationMeters implements MeterBinder {

	private static final double MILLIS_PER_SECOND = 1000;

	private final Supplier<RevocationStatus> source;

	private final Tags tags;

	RevocationMeters(Supplier<RevocationStatus> source, Tags tags) {
		this.source = source;
		this.tags = tags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("gossip.revocation.nodes", this, (each) -> each.status().list().revocations().size())
			.description("Revoked nodes")
			.baseUnit("nodes")
			.tags(this.tags)
			.register(registry);
		Gauge.builder("gossip.revocation.age", this, RevocationMeters::ageSeconds)
			.description("Time since the last successful read of the revocations began")
			.baseUnit("seconds")
			.tags(this.tags)
			.register(registry);
		Gauge.builder("gossip.revocation.unconfirmed", this, (each) -> each.status().confirmed() ? 0 : 1)
			.description("1 while the list of revocations is older than gossip.revocation.max-age")
			.tags(this.tags)
			.register(registry);
		Gauge.builder("gossip.revocation.lost", this, (each) -> each.status().lost().size())
			.description("Revoked nodes that the store has forgotten")
			.tags(this.tags)
			.register(registry);
		FunctionCounter.builder("gossip.revocation.reads", this, (each) -> each.status().reads())
			.description("Reads of the store")
			.baseUnit("reads")
			.tags(this.tags)
			.register(registry);
		FunctionCounter.builder("gossip.revocation.failures", this, (each) -> each.status().failedReads())
			.description("Reads of the store that failed")
			.tags(this.tags)
			.register(registry);
	}

	private RevocationStatus status() {
		return this.source.get();
	}

	private double ageSeconds() {
		Duration age = status().age();
		return (age != null) ? age.toMillis() / MILLIS_PER_SECOND : Double.NaN;
	}

}
