package io.gossip.internal.runtime;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;

/** Keeps the metadata of the local member up to date while the node runs. */
record MetadataPublisher(EngineDriver driver, PublishedState state, Supplier<SortedMap<String, String>> source) {

	/**
	 * Passes the metadata to the engine, if it has changed. Once the node has halted, any
	 * thread may call this method, which then only updates the local member.
	 */
	void publish() {
		this.driver.input((engine, nowNanos) -> {
			SortedMap<String, String> metadata = this.source.get();
			Map<String, String> published = engine.self().metadata();
			if (engine.phase() == NodePhase.STOPPED || engine.phase() == NodePhase.LEFT
					|| engine.phase() == NodePhase.CONFLICT) {
				this.state.announceLater(this.source);
			}
			else if (!metadata.equals(published) && !withoutStartTime(metadata).equals(published)) {
				engine.updateMetadata(nowNanos, metadata);
			}
		});
		if (!this.driver.isOpen()) {
			this.state.announceLater(this.source);
		}
	}

	/** An engine that the simulator started by itself has published no start time. */
	private static Map<String, String> withoutStartTime(Map<String, String> metadata) {
		Map<String, String> rest = new TreeMap<>(metadata);
		rest.remove(ServiceMetadata.STARTED);
		return rest;
	}

}
