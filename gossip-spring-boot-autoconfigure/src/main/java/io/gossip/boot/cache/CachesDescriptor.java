package io.gossip.boot.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.gossip.Internal;
import io.gossip.Member;

/**
 * What the endpoint shows of this instance's caches, which includes no key or value.
 *
 * @param shared the caches that this instance lists, ordered by name
 * @param unshared the names of the other caches that its annotations change, except for
 * those in {@code gossip.cache.unshared}
 * @hidden
 */
@Internal
public record CachesDescriptor(List<Shared> shared, List<String> unshared) {

	/** Describes an instance that lists no cache. */
	public static final CachesDescriptor NONE = new CachesDescriptor(List.of(), List.of());

	/**
	 * One shared cache. Its counters are those of this instance since its start.
	 *
	 * @param name the name of the cache
	 * @param instances the number of instances of this service, including this one
	 * @param listedBy how many of them list the cache
	 * @param notListedBy the names of up to ten that do not
	 * @param clears the number of clears for each cause
	 * @param keysSent the keys whose eviction this instance has published
	 * @param keysReceived the keys that other instances have told it to evict
	 */
	public record Shared(String name, int instances, int listedBy, List<String> notListedBy, Map<String, Long> clears,
			long keysSent, long keysReceived) {

		private static final int MAX_NAMES = 10;

		static Shared of(CacheChannel channel, List<Member> instances) {
			List<Member> without = instances.stream().filter((member) -> !channel.isListedBy(member)).toList();
			Map<String, Long> clears = new LinkedHashMap<>();
			for (ClearCause cause : ClearCause.values()) {
				clears.put(cause.tag(), channel.clears(cause));
			}
			return new Shared(channel.name(), instances.size(), instances.size() - without.size(),
					without.stream().map(Member::name).sorted().limit(MAX_NAMES).toList(), clears, channel.keysSent(),
					channel.keysReceived());
		}

	}

}
