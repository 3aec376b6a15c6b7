package io.gossip.boot.cache;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.cache.Cache;

/**
 * The channels of the caches that this context shares with the other instances.
 *
 * @hidden
 */
@Internal
public final class SharedCaches implements NodeParticipant, DisposableBean {

	/** Each cache takes 13 bytes of the node's metadata, or 26 across services. */
	private static final int MAX_CACHES = 256;

	private static final Set<String> LOCAL = Set.of("org.springframework.cache.caffeine.CaffeineCache",
			"org.springframework.cache.concurrent.ConcurrentMapCache");

	private final Map<String, CacheChannel> channels = new TreeMap<>();

	private final NodeServices services;

	private final boolean hasNamedManagers;

	private final String service;

	private volatile List<String> unshared = List.of();

	/** Opens the channels, and tells the others which invalidations this node wants. */
	SharedCaches(GossipNode node, GossipProperties.Cache properties, BooleanSupplier isClosing,
			BooleanSupplier isWarmingUp) {
		this.services = node.services();
		this.service = node.config().find(Settings.SERVICE).orElse("").toLowerCase(Locale.ROOT);
		this.hasNamedManagers = !properties.managers().isEmpty();
		refusePatterns("cache.names", properties.names());
		refusePatterns("cache.cross-service", properties.crossService());
		List<String> names = Stream.concat(properties.names().stream(), properties.crossService().stream())
			.distinct()
			.toList();
		if (names.size() + Set.copyOf(properties.crossService()).size() > MAX_CACHES) {
			throw new InvalidSettingException("cache.names", names, "must contain at most " + MAX_CACHES
					+ " names together with gossip.cache.cross-service, whose names count twice");
		}
		if (names.stream().anyMatch(String::isBlank)) {
			throw new InvalidSettingException("cache.names", names,
					"must not contain an empty name. Look for a trailing comma, or a variable that is not set");
		}
		names.forEach((name) -> this.channels.put(name, new CacheChannel(node, this.service, name,
				properties.crossService().contains(name), isClosing, isWarmingUp)));
		// Other contexts may have caches on the same node.
		this.services.updateLibraryMetadata((entries) -> channels().stream()
			.flatMap((channel) -> channel.ids().stream())
			.forEach((id) -> entries.merge(ServiceMetadata.CACHES, id,
					(old, same) -> old.contains(id) ? old : old + "," + id)));
	}

	private static void refusePatterns(String setting, List<String> names) {
		if (names.stream().anyMatch((name) -> name.contains("*"))) {
			throw new InvalidSettingException(setting, names,
					"must list each cache by its full name, because '*' is not a wildcard here");
		}
	}

	Collection<CacheChannel> channels() {
		return this.channels.values();
	}

	void setUnshared(List<String> names) {
		this.unshared = names;
	}

	/** Describes the caches, and which instances of this service list them in a view. */
	public CachesDescriptor describe(ClusterView view) {
		List<Member> instances = view.membersOf(this.service).stream().map(MemberStatus::member).toList();
		return new CachesDescriptor(
				channels().stream().map((channel) -> CachesDescriptor.Shared.of(channel, instances)).toList(),
				this.unshared);
	}

	/** Returns the channel of a cache, or null if it is not listed. */
	@Nullable CacheChannel find(String name) {
		return this.channels.get(name);
	}

	/**
	 * Like {@link #find}, but warns if an annotation has bypassed the chosen managers. If
	 * those are named, a cache of an unknown type may have a shared one as its first
	 * level.
	 */
	@Nullable CacheChannel expectShared(Cache used) {
		CacheChannel channel = find(used.getName());
		if (channel != null && (!this.hasNamedManagers || isLocal(used))
				&& channel.caches().stream().noneMatch((entries) -> entries.has(used))) {
			this.services.warn("cache " + used.getName(), "The cache '" + used.getName()
					+ "' is not shared, because an annotation takes it from another"
					+ " manager than the chosen one. Make that manager a bean, and name it in gossip.cache.managers.");
		}
		return channel;
	}

	/** Returns whether a cache is Spring's adapter for Caffeine or for a map. */
	static boolean isLocal(Cache cache) {
		return LOCAL.contains(cache.getClass().getName());
	}

	@Override
	public void beforeLeave() {
		channels().forEach(CacheChannel::flush);
	}

	/** The node may belong to a parent context, which knows nothing of this bean. */
	@Override
	public void destroy() {
		beforeLeave();
	}

}
