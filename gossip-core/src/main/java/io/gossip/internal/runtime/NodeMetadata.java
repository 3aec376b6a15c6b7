package io.gossip.internal.runtime;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.gossip.GossipException;
import io.gossip.ServiceMetadata;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.MemberMetadata;
import io.gossip.internal.text.HttpAddresses;
import io.gossip.internal.text.Names;

/**
 * The metadata that outlives restarts of the node. The application's labels and the
 * library's entries each have their own share of the size limit, so that neither can
 * displace the other.
 */
final class NodeMetadata {

	/**
	 * The library has 32 entries and 4,096 bytes of a record. These limits leave room for
	 * the four entries that a running node adds: start time, readiness, ownership and
	 * values.
	 */
	private static final int MAX_LIBRARY_ENTRIES = 28;

	private static final int MAX_LIBRARY_BYTES = 3968;

	final Part labels;

	final Part library;

	NodeMetadata(GossipConfig config) {
		this.labels = new Part(config.get(Settings.METADATA),
				(changed) -> config.toBuilder().set(Settings.METADATA, changed).build());
		this.library = new Part(MemberMetadata.declaredIn(config), NodeMetadata::checkLibraryEntries);
	}

	/** Returns a modifiable copy of both parts. */
	SortedMap<String, String> all() {
		return MemberMetadata.of(this.labels.current(), this.library.current());
	}

	private static void checkLibraryEntries(Map<String, String> entries) {
		int bytes = 0;
		for (Map.Entry<String, String> entry : entries.entrySet()) {
			String key = entry.getKey();
			if (!key.startsWith(ServiceMetadata.PREFIX) || !Names.isValid(key) || key.length() > 64) {
				throw new IllegalArgumentException("The key '" + key + "' of the library's metadata must begin with '"
						+ ServiceMetadata.PREFIX + "', and have at most 64 characters and " + Names.RULE);
			}
			bytes += 4 + key.concat(entry.getValue()).getBytes(StandardCharsets.UTF_8).length;
		}
		HttpAddresses.findProblem(entries.get(ServiceMetadata.HTTP_HOST), entries.get(ServiceMetadata.HTTP_PORT))
			.ifPresent((problem) -> {
				throw new IllegalArgumentException("Other members could not call this one, because " + problem);
			});
		if (entries.size() > MAX_LIBRARY_ENTRIES || bytes > MAX_LIBRARY_BYTES) {
			throw new GossipException.LimitReached("library-metadata",
					"The library's metadata would have " + entries.size() + " entries with " + bytes
							+ " bytes, and the limits are " + MAX_LIBRARY_ENTRIES + " and " + MAX_LIBRARY_BYTES
							+ ". Each shared cache takes 13 or 26 bytes, so share fewer caches");
		}
	}

	/** A map that any thread may read, and change atomically. */
	static final class Part {

		private final Consumer<Map<String, String>> rules;

		private final AtomicReference<Map<String, String>> entries;

		private final Set<Thread> changing = ConcurrentHashMap.newKeySet();

		private Part(Map<String, String> entries, Consumer<Map<String, String>> rules) {
			this.entries = new AtomicReference<>(Collections.unmodifiableMap(entries));
			this.rules = rules;
		}

		Map<String, String> current() {
			return Objects.requireNonNull(this.entries.get());
		}

		/**
		 * Applies a change, unless it throws or its result breaks a rule. It is code of
		 * the application, so it runs without a lock, and again if another was faster.
		 */
		void update(Consumer<Map<String, String>> change) {
			if (!this.changing.add(Thread.currentThread())) {
				throw new IllegalStateException("The metadata cannot be changed from within another change, which"
						+ " would overwrite it: modify the map that the outer change has received");
			}
			try {
				this.entries.updateAndGet((current) -> {
					Map<String, String> draft = new TreeMap<>(current);
					change.accept(draft);
					// Copy the result, because the caller may have kept the draft.
					Map<String, String> changed = Collections.unmodifiableMap(new TreeMap<>(draft));
					this.rules.accept(changed);
					return changed;
				});
			}
			finally {
				this.changing.remove(Thread.currentThread());
			}
		}

	}

}
