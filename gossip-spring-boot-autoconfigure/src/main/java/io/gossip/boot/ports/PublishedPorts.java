package io.gossip.boot.ports;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;

import org.springframework.beans.factory.DisposableBean;

/**
 * Publishes what other members need to call a server of this application, whether it
 * starts before or after the node. An entry that comes from a setting, such as
 * {@code gossip.discovery.port}, is kept.
 */
abstract class PublishedPorts implements DisposableBean {

	private final NodeServices services;

	/** The entries that this object has added. */
	private final Map<String, String> published = new ConcurrentHashMap<>();

	PublishedPorts(GossipNode node) {
		this.services = node.services();
	}

	/** Publishes a port, unless the server reports none because it is stopped. */
	final void publish(String key, int port) {
		if (port > 0) {
			publish(key, Integer.toString(port));
		}
	}

	final void publish(String key, String value) {
		// A restarted server may have another port than the one published before.
		if (this.published.containsKey(key) || !this.services.libraryMetadata().containsKey(key)) {
			this.published.put(key, value);
			this.services.putLibraryMetadata(key, value);
		}
	}

	/** Removes an entry, unless it comes from a setting. */
	final void withdraw(String key) {
		if (this.published.remove(key) != null) {
			this.services.putLibraryMetadata(key, null);
		}
	}

	@Override
	public void destroy() {
		this.services.updateLibraryMetadata((metadata) -> this.published.forEach(metadata::remove));
	}

}
