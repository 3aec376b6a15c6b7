package io.gossip.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Zone;
import org.jspecify.annotations.Nullable;

/**
 * Identity of the node.
 *
 * @param cluster name of the cluster; packets of other clusters are dropped
 * @param name name of the node, unique in the cluster and stable over restarts; null for
 * a random identity, which the node keeps when it is stopped and started again
 * @param zone failure domain, such as an availability zone
 * @param metadata keys and values that the node publishes to all other members
 * @param stateDirectory directory in which a named node keeps its version numbers, so
 * that the other members accept its updates at once after a restart; if null, the node
 * learns the numbers from the other members. If revocations are used, the node keeps
 * their list there, too
 */
public record NodeSettings(String cluster, @Nullable String name, Zone zone, SortedMap<String, String> metadata,
		@Nullable Path stateDirectory) {

	public static final NodeSettings DEFAULTS = new NodeSettings("default", null, Zone.NONE,
			Collections.emptySortedMap(), null);

	/** Copies the metadata, so that the settings cannot change. */
	public NodeSettings {
		metadata = Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, String>) metadata));
	}

	public NodeSettings withCluster(String cluster) {
		return new NodeSettings(cluster, this.name, this.zone, this.metadata, this.stateDirectory);
	}

	public NodeSettings withName(@Nullable String name) {
		return new NodeSettings(this.cluster, name, this.zone, this.metadata, this.stateDirectory);
	}

	public NodeSettings withZone(Zone zone) {
		return new NodeSettings(this.cluster, this.name, zone, this.metadata, this.stateDirectory);
	}

	public NodeSettings withMetadata(SortedMap<String, String> metadata) {
		return new NodeSettings(this.cluster, this.name, this.zone, metadata, this.stateDirectory);
	}

	public NodeSettings withStateDirectory(@Nullable Path stateDirectory) {
		return new NodeSettings(this.cluster, this.name, this.zone, this.metadata, stateDirectory);
	}

}
