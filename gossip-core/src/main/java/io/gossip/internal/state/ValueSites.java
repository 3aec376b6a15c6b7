package io.gossip.internal.state;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.internal.support.Warnings;
import io.gossip.internal.text.Names;
import io.gossip.spi.ValueStore;
import org.jspecify.annotations.Nullable;

/**
 * The places that are available for saving the cluster values, among which
 * {@link Settings#VALUES_STORE} chooses.
 *
 * @param database the store for {@link ValueStorage#JDBC}
 * @param stateDirectory the state directory, which a standalone node has only for values
 * @param home the user's home directory
 * @param environment what tells two environments of a service on one host apart
 * @param isHomeLasting false in a container, whose file system is discarded with it
 */
public record ValueSites(@Nullable ValueStore database, @Nullable Path stateDirectory, @Nullable Path home,
		String environment, boolean isHomeLasting) {

	public static final ValueSites NONE = new ValueSites(null, null, null, "", true);

	/** Returns whether the home directory is the only place for a node's values. */
	public boolean usesHome(GossipConfig config) {
		return config.get(Settings.VALUES_STORE) == ValueStorage.FILE && this.stateDirectory == null;
	}

	Map<StoreKind, ValueStore> open(GossipConfig config, Warnings warnings) {
		Map<StoreKind, ValueStore> stores = new EnumMap<>(StoreKind.class);
		ValueStorage storage = config.get(Settings.VALUES_STORE);
		String cluster = config.get(Settings.CLUSTER);
		if (storage == ValueStorage.JDBC && this.database != null) {
			stores.put(StoreKind.DATABASE, this.database);
		}
		if (storage != ValueStorage.MEMORY && this.stateDirectory != null) {
			// A named node uses this file too, because its successor may have another
			// name.
			String shared = StateFile.fileName("cluster", NodeId.ofName(cluster, ""));
			stores.put(StoreKind.SHARED_FILE, new ValueFile(StateFile.Entries.ofValues(this.stateDirectory, shared),
					StoreKind.SHARED_FILE, warnings));
			String name = config.find(Settings.NODE_NAME).orElse(null);
			if (name != null) {
				stores.put(StoreKind.OWN_FILE, new ValueFile(new StateFile(this.stateDirectory, cluster, name).values(),
						StoreKind.OWN_FILE, warnings));
			}
		}
		if (storage != ValueStorage.MEMORY && this.stateDirectory == null && this.home != null) {
			StateFile.Entries file = StateFile.Entries.ofValues(this.home.resolve(".gossip"), homeFileName(config));
			// An existing file stays in use, so that a move to the database loses
			// nothing.
			if (usesHome(config) || Files.exists(file.file().path())) {
				stores.put(StoreKind.HOME_FILE, new ValueFile(file, StoreKind.HOME_FILE, warnings));
			}
		}
		return stores;
	}

	private String homeFileName(GossipConfig config) {
		String service = Objects.requireNonNullElse(Names.normalizeService(config.find(Settings.SERVICE).orElse(null)),
				"");
		String scope = service + "\n" + config.get(Settings.PORT) + "\n" + this.environment;
		return StateFile.fileName(service.isEmpty() ? "node" : service,
				NodeId.ofName(config.get(Settings.CLUSTER), scope));
	}

}
