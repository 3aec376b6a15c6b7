package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import io.gossip.Gauges;
import io.gossip.GossipCluster.Subscription;
import io.gossip.Member;
import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.SharedGauge;

/**
 * The gauges of a node that is the only member of its cluster. Each call of
 * {@link #readings} reads them again.
 */
final class LocalGauges implements Gauges {

	private final Supplier<Member> self;

	private final List<SharedGauge> shared = new CopyOnWriteArrayList<>();

	LocalGauges(Supplier<Member> self) {
		this.self = self;
	}

	@Override
	public Subscription share(SharedGauge gauge) {
		this.shared.add(gauge);
		return () -> this.shared.remove(gauge);
	}

	@Override
	public Readings readings(String name, Duration maxAge) {
		return new Readings(this.shared.stream()
			.filter((gauge) -> gauge.name().equals(name))
			.mapToDouble((gauge) -> gauge.value().getAsDouble())
			.filter((value) -> !Double.isNaN(value))
			.limit(1)
			.mapToObj((value) -> new Reading(this.self.get(), value, Duration.ZERO))
			.toList(), 1);
	}

}
