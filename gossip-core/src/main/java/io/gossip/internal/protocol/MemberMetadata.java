package io.gossip.internal.protocol;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.config.InstanceStatus;
import io.gossip.config.Settings;

/**
 * The two parts of a member's metadata: the application's labels and the library's
 * entries. They travel in one map, in which the prefix of a key tells them apart.
 */
public final class MemberMetadata {

	private MemberMetadata() {
	}

	/** Returns the labels and the library's entries that follow from the settings. */
	public static SortedMap<String, String> of(GossipConfig config) {
		return of(config.get(Settings.METADATA), declaredIn(config));
	}

	/** Returns a modifiable map with both parts. */
	public static SortedMap<String, String> of(Map<String, String> labels, Map<String, String> library) {
		SortedMap<String, String> entries = new TreeMap<>(labels);
		entries.putAll(library);
		return entries;
	}

	/** Returns the library's entries that follow from the settings. */
	public static SortedMap<String, String> declaredIn(GossipConfig config) {
		SortedMap<String, String> entries = new TreeMap<>();
		config.find(Settings.SERVICE).ifPresent((name) -> entries.put(ServiceMetadata.SERVICE, name));
		config.find(Settings.HTTP_HOST).ifPresent((host) -> entries.put(ServiceMetadata.HTTP_HOST, host));
		config.find(Settings.HTTP_PORT).ifPresent((port) -> entries.put(ServiceMetadata.HTTP_PORT, port.toString()));
		config.find(Settings.HTTP_SECURE).ifPresent((secure) -> entries.put(ServiceMetadata.SECURE, secure.toString()));
		config.find(Settings.MANAGEMENT_ADDRESS)
			.ifPresent((host) -> entries.put(ServiceMetadata.MANAGEMENT_ADDRESS, host));
		config.find(Settings.MANAGEMENT_PORT)
			.ifPresent((port) -> entries.put(ServiceMetadata.MANAGEMENT_PORT, port.toString()));
		config.find(Settings.MANAGEMENT_SECURE)
			.ifPresent((secure) -> entries.put(ServiceMetadata.MANAGEMENT_SCHEME, secure ? "https" : "http"));
		config.find(Settings.MANAGEMENT_PATH).ifPresent((path) -> entries.put(ServiceMetadata.MANAGEMENT_PATH, path));
		if (!config.get(Settings.SENTINELS).isEmpty()) {
			entries.put(ServiceMetadata.SENTINELS, String.join(",", config.get(Settings.SENTINELS)));
		}
		putStatus(entries, config.get(Settings.INITIAL_STATUS));
		return entries;
	}

	/** Records a status. The usual one, {@code UP}, needs no entry. */
	public static void putStatus(Map<String, String> entries, InstanceStatus status) {
		entries.compute(ServiceMetadata.STATUS, (key, old) -> (status != InstanceStatus.UP) ? status.name() : null);
	}

	/** Returns the application's part of a member's metadata. */
	public static SortedMap<String, String> labelsOf(Map<String, String> metadata) {
		SortedMap<String, String> labels = new TreeMap<>(metadata);
		labels.keySet().removeIf((key) -> key.startsWith(ServiceMetadata.PREFIX));
		return labels;
	}

}
