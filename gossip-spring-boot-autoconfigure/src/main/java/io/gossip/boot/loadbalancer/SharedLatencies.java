package io.gossip.boot.loadbalancer;

import java.util.function.Function;

import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.boot.discovery.MemberInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * The latencies that the instances of a service measure themselves and share with all
 * members, so that this application knows that an instance is slow even if it has not
 * called the instance for a while.
 */
final class SharedLatencies {

	/**
	 * The name of the meter that the instances must share, so that their latencies are
	 * known.
	 */
	static final String METER = "http.server.requests";

	/**
	 * Used if {@code gossip.gauges.meters} does not list {@link #METER}: no instance
	 * counts as slower than others.
	 */
	static final SharedLatencies NONE = new SharedLatencies(null);

	private final @Nullable Function<String, Readings> source;

	SharedLatencies(@Nullable Function<String, Readings> source) {
		this.source = source;
	}

	/**
	 * Returns how many times slower an instance is than the median of its service, at
	 * least 1. No instance counts as quicker than the median. Otherwise, an instance
	 * whose requests fail at once would measure short times and attract calls.
	 */
	double slowness(ServiceInstance instance) {
		if (this.source == null || !(instance instanceof MemberInstance known)) {
			return 1;
		}
		Readings current = this.source.apply(known.getServiceId());
		double median = current.quantile(0.5);
		double own = current.of(known.getMember()).map(Reading::value).orElse(0.0);
		return (median > 0) ? Math.max(1, own / median) : 1;
	}

}
