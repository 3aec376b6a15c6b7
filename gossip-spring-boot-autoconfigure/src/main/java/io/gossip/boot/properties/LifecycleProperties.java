package io.gossip.boot.properties;

import java.time.Duration;
import java.util.List;

import io.gossip.Internal;

/**
 * The values of {@code GossipProperties} that the start and the shutdown need. That class
 * belongs to the auto-configuration, which uses the packages that ask for them.
 *
 * @hidden
 */
@Internal
public interface LifecycleProperties {

	/** Returns {@code gossip.seeds}. */
	List<String> seeds();

	/** Returns {@code gossip.leave.drain-delay}. */
	Duration drainDelay();

	/** Returns {@code gossip.values.start-with-defaults}. */
	boolean startsWithDefaults();

	/** Returns {@code gossip.values.jdbc.initialize-schema}, or else its default. */
	boolean createsValueTable();

}
