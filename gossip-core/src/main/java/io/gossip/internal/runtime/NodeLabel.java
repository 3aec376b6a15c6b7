package io.gossip.internal.runtime;

import io.gossip.config.NodeSettings;

/**
 * A label for the threads and log messages of a node, which needs one before it has an
 * address.
 */
final class NodeLabel {

	/**
	 * The maximum length in characters of a label that is not a configured name. Such a
	 * node is called {@code label@address}, and a name has at most 128 bytes.
	 */
	private static final int CHARS_MAX = 24;

	private NodeLabel() {
	}

	/**
	 * Returns the configured name. Without one, the label is the {@code service} in the
	 * metadata, or else the name of the cluster, cut to the maximum length.
	 */
	static String of(NodeSettings node) {
		if (node.name() != null) {
			return node.name();
		}
		String service = node.metadata().getOrDefault("service", node.cluster());
		return service.substring(0, Math.min(service.length(), CHARS_MAX));
	}

}
