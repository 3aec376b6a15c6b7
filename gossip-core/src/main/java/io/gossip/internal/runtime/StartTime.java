package io.gossip.internal.runtime;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.config.GossipConfig;
import io.gossip.GossipException;
import io.gossip.ServiceMetadata;

/**
 * Publishes when a run of a node began, so that all members agree which of them is the
 * oldest.
 *
 * @param config the settings of the run, with the start time in the metadata
 * @param text the start time
 */
record StartTime(GossipConfig config, String text) {

	/**
	 * Returns the settings of a run that begins now.
	 * @param config the settings
	 * @param metadata the metadata of the application
	 */
	static StartTime now(GossipConfig config, SortedMap<String, String> metadata) {
		String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
		return new StartTime(with(config, metadata, now), now);
	}

	/** Adds the start time to new metadata of the application. */
	SortedMap<String, String> addTo(SortedMap<String, String> metadata) {
		return with(this.config, metadata, this.text).node().metadata();
	}

	/**
	 * Returns settings with the metadata and the start time. If the metadata has no room
	 * for the start time, it is left out.
	 */
	private static GossipConfig with(GossipConfig config, SortedMap<String, String> metadata, String start) {
		SortedMap<String, String> all = new TreeMap<>((Map<String, String>) metadata);
		all.putIfAbsent(ServiceMetadata.STARTED, start);
		try {
			return withMetadata(config, all);
		}
		catch (GossipException.InvalidSetting ex) {
			return withMetadata(config, metadata);
		}
	}

	private static GossipConfig withMetadata(GossipConfig config, SortedMap<String, String> metadata) {
		return config.toBuilder().node((node) -> node.withMetadata(metadata)).build();
	}

}
