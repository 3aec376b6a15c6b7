package io.gossip.internal.runtime;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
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
	 * Returns the settings for the engine, whose metadata also has the entries of the
	 * runtime. If there is no room for all, the start time is omitted first.
	 * @param additions adds the entries other than the start time
	 * @param onFull called if there is no room for those either
	 */
	GossipConfig published(Instant started, Consumer<Map<String, String>> additions, Runnable onFull) {
		GossipConfig current = this.config;
		Map<String, String> needed = new TreeMap<>(current.get(Settings.METADATA));
		additions.accept(needed);
		Map<String, String> all = new TreeMap<>(needed);
		all.putIfAbsent(ServiceMetadata.STARTED, started.truncatedTo(ChronoUnit.SECONDS).toString());
		for (Map<String, String> metadata : List.of(all, needed)) {
			try {
				return current.toBuilder().set(Settings.METADATA, metadata).build();
			}
			catch (InvalidSettingException ex) {
				// Try with fewer entries.
			}
		}
		onFull.run();
		return current;
	}

}
