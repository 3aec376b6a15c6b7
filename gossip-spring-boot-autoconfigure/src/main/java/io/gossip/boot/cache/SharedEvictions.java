package io.gossip.boot.cache;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.gossip.Codec;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.node.NodeServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges cache evictions with the other nodes. A thread that loads the old value
 * during an eviction may put it into the cache afterwards, so every eviction is repeated
 * a second later.
 *
 * <p>
 * A node that may have missed an eviction clears its caches. If too many keys change at
 * once, or a key cannot be encoded, the other nodes clear the whole cache. The methods of
 * {@link Caches} are called without a lock, because a cache may block.
 */
final class SharedEvictions {

	private static final Logger LOGGER = LoggerFactory.getLogger(SharedEvictions.class);

	/** With more waiting keys than this, all nodes clear the cache instead. */
	static final int KEYS_MAX = 200;

	/** With waiting changes in more caches than this, the others clear all of theirs. */
	private static final int CACHES_MAX = 4;

	private static final int MESSAGES_MAX = 2;

	/** After sending, further changes are collected for this long. */
	private static final Duration PAUSE = Duration.ofMillis(250);

	private static final Duration REPEAT_DELAY = Duration.ofSeconds(1);

	private final NodeServices services;

	private final Caches caches;

	private final Topic<byte[]> topic;

	private final NodeServices.TaskQueue sender;

	private final NodeServices.TaskQueue evictor;

	private final AtomicBoolean isClearDue = new AtomicBoolean();

	private final AtomicBoolean isRemoteClearDue = new AtomicBoolean();

	private Map<String, Changes> waiting = new TreeMap<>();

	private boolean isPausing;

	SharedEvictions(NodeServices services, Caches caches) {
		this.services = services;
		this.caches = caches;
		this.sender = services.newTaskQueue();
		this.evictor = services.newTaskQueue();
		this.topic = services.reservedTopic("cache", Codec.bytes());
		this.topic.subscribe((message) -> apply(Eviction.decode(message.payload())));
		this.topic.onMissed(this::onMissed);
	}

	long nanoTime() {
		return this.services.nanoTime();
	}

	/** Tells the others to evict a key for which this node has a new value. */
	void replaced(String cache, Object key) {
		change(cache, (changes) -> changes.add(key, false));
	}

	/** Tells the others to evict a key that this node has evicted. */
	void evicted(String cache, Object key) {
		change(cache, (changes) -> changes.add(key, true));
	}

	/** Tells the others to clear a cache that this node has cleared. */
	void cleared(String cache) {
		change(cache, Changes::clear);
	}

	private synchronized void change(String cache, Consumer<Changes> change) {
		change.accept(this.waiting.computeIfAbsent(cache, (absent) -> new Changes()));
		if (!this.isPausing) {
			sendAndPause();
		}
	}

	private synchronized void sendAndPause() {
		this.isPausing = !this.waiting.isEmpty();
		if (this.isPausing) {
			this.sender.schedule(PAUSE, this::sendAndPause);
			flush();
		}
	}

	/** Sends the waiting changes at once. */
	synchronized void flush() {
		Map<String, Changes> batch = this.waiting;
		this.waiting = new TreeMap<>();
		send(batch);
		this.sender.schedule(REPEAT_DELAY, () -> send(batch));
		batch.forEach((cache, changes) -> this.evictor.schedule(REPEAT_DELAY, () -> evictAgain(cache, changes)));
	}

	private void send(Map<String, Changes> batch) {
		if (batch.size() > CACHES_MAX) {
			publish(Eviction.clear(""));
			return;
		}
		batch.forEach((cache, changes) -> (changes.isCleared ? List.of(Eviction.clear(cache))
				: Eviction.encode(cache, changes.keys.keySet(), MESSAGES_MAX))
			.forEach(this::publish));
	}

	private void publish(byte[] message) {
		var unused = this.topic.publishAsync(message).whenComplete((result, rejection) -> {
			if (rejection != null) {
				onRejected();
			}
		});
	}

	/**
	 * Tells the others to clear their caches instead, as soon as a message gets through.
	 * The gap in the topic is not enough, because a member that has just joined starts
	 * counting at the first message that it receives.
	 */
	private void onRejected() {
		if (this.isRemoteClearDue.compareAndSet(false, true)) {
			this.sender.schedule(REPEAT_DELAY, () -> {
				this.isRemoteClearDue.set(false);
				publish(Eviction.clear(""));
			});
		}
	}

	private void evictAgain(String cache, Changes changes) {
		if (changes.isCleared) {
			this.caches.clear(cache);
		}
		changes.keys.forEach((key, isEvictedHere) -> {
			if (isEvictedHere) {
				this.caches.evict(cache, key);
			}
		});
	}

	private void apply(Eviction eviction) {
		if (eviction.cache().isEmpty()) {
			this.caches.clearAll();
		}
		else if (eviction.keys().isEmpty()) {
			this.caches.clear(eviction.cache());
		}
		else {
			eviction.keys().forEach((key) -> this.caches.evict(eviction.cache(), key));
		}
	}

	private void onMissed(MessagesMissed missed) {
		LOGGER.debug("Clearing the shared caches: {}", missed);
		if (this.isClearDue.compareAndSet(false, true)) {
			this.evictor.execute(() -> {
				this.isClearDue.set(false);
				this.evictor.schedule(REPEAT_DELAY, this.caches::clearAll);
				this.caches.clearAll();
			});
		}
	}

	/** The caches of this node. Names that it does not have are ignored. */
	interface Caches {

		void evict(String cache, Object key);

		void clear(String cache);

		void clearAll();

	}

	/** The waiting changes of one cache. */
	private static final class Changes {

		/**
		 * The changed keys, and whether this node repeats the eviction locally, which it
		 * does not for a key whose new value it has.
		 */
		private final Map<Object, Boolean> keys = new LinkedHashMap<>();

		private boolean isCleared;

		void add(Object key, boolean isEvictedHere) {
			if (!this.isCleared) {
				this.keys.put(key, isEvictedHere);
				if (this.keys.size() > KEYS_MAX) {
					clear();
				}
			}
		}

		void clear() {
			this.isCleared = true;
			this.keys.clear();
		}

	}

}
