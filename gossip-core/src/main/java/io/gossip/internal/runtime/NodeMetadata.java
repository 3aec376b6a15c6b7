package io.gossip.internal.runtime;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;

/** The metadata that the application has set. It outlives restarts of the node. */
final class NodeMetadata {

	private volatile GossipConfig config;

	private boolean isChanging;

	NodeMetadata(GossipConfig config) {
		this.config = config;
	}

	Map<String, String> current() {
		return this.config.get(Settings.METADATA);
	}

	/** Applies a change atomically, unless the result breaks a rule of the settings. */
	synchronized void update(Consumer<Map<String, String>> change) {
		Map<String, String> changed = new TreeMap<>(current());
		if (this.isChanging) {
			throw new IllegalStateException("The metadata cannot be changed from within another change, which would"
					+ " overwrite it: modify the map that the outer change has received");
		}
		this.isChanging = true;
		try {
			change.accept(changed);
		}
		finally {
			this.isChanging = false;
		}
		this.config = this.config.toBuilder().set(Settings.METADATA, changed).build();
	}

	/**
	 * Returns the settings for the engine, whose metadata also has the start time if
	 * there is room for it.
	 */
	GossipConfig withStartTime(Instant started) {
		GossipConfig current = this.config;
		Map<String, String> all = new TreeMap<>(current.get(Settings.METADATA));
		all.putIfAbsent(ServiceMetadata.STARTED, started.truncatedTo(ChronoUnit.SECONDS).toString());
		try {
			return current.toBuilder().set(Settings.METADATA, all).build();
		}
		catch (InvalidSettingException ex) {
			return current;
		}
	}

}
