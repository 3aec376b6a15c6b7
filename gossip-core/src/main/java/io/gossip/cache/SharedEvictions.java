package io.gossip.cache;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.gossip.GossipMessage;
import io.gossip.MembershipEvent;
import io.gossip.MessagesMissed;
import io.gossip.internal.topics.NumberedTopic;
import io.gossip.internal.topics.TopicRunner;

/**
 * Tells the other nodes which keys to evict from their caches, and evicts the keys that
 * they name. A thread that loads the old value during an eviction may put it into the
 * cache afterwards. So each eviction is repeated a second later.
 *
 * <p>
 * A node that may have missed an eviction clears its caches. If too many keys change at
 * once, or if a key cannot be sent, the other nodes clear the whole cache.
 *
 * <p>
 * This class has no thread and no clock. Its owner tells it the time, and calls
 * {@link #onTimer} several times per second. The methods of {@link Caches} are called
 * without a lock, because a cache may block.
 */
public final class SharedEvictions implements TopicRunner.Client {

	/** The topic of the messages. */
	public static final String TOPIC = "cache";

	/**
	 * The maximum number of keys of one cache that wait to be sent. If there are more,
	 * all nodes clear that cache instead.
	 */
	static final int KEYS_MAX = 200;

	/**
	 * The maximum number of caches with waiting changes. If there are more, the other
	 * nodes clear all their caches instead.
	 */
	private static final int CACHES_MAX = 4;

	private static final int MESSAGES_MAX = 2;

	private static final long FLUSH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Caches caches;

	private final NumberedTopic topic;

	private final Deque<Batch> again = new ArrayDeque<>();

	private Map<String, Changes> waiting = new TreeMap<>();

	private long flushedNanos;

	/** When to clear the caches for the second time, valid if {@link #isClearDue}. */
	private long clearNanos;

	private boolean isClearDue;

	private volatile boolean isRefused;

	private long refusedNanos;

	/** The caches of this node. */
	public interface Caches {

		/** Removes one key from a cache. If this node has no such cache, does nothing. */
		void evict(String cache, Object key);

		/**
		 * Removes all keys from a cache. If this node has no such cache, does nothing.
		 */
		void clear(String cache);

		/** Removes all keys from all shared caches. */
		void clearAll();

	}

	/** The changes of one cache. */
	private static final class Changes {

		/**
		 * The changed keys, and whether this node evicts each of them a second time as
		 * well. It keeps a key for which it has the new value.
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

	/**
	 * Changes that were sent once, and must be sent a second time.
	 *
	 * @param dueNanos when to send them for the second time
	 * @param changes the changes, by the name of the cache
	 */
	private record Batch(long dueNanos, Map<String, Changes> changes) {
	}

	/**
	 * Creates an object that has sent nothing yet.
	 * @param nowNanos the time now
	 * @param caches the caches of this node
	 * @param epoch a random number for each start of this process. If it changes, the
	 * other nodes know that the numbers of the messages begin again
	 * @param sender broadcasts the messages. It calls {@link #refused} if that fails.
	 */
	public SharedEvictions(long nowNanos, Caches caches, int epoch, NumberedTopic.Sender sender) {
		this.flushedNanos = nowNanos - FLUSH_NANOS;
		this.refusedNanos = nowNanos - AGAIN_NANOS;
		this.caches = caches;
		this.topic = new NumberedTopic(TOPIC, epoch, sender);
	}

	/**
	 * Tells the other nodes to evict a key, because this node has a new value for it.
	 * This node keeps the new value in its own cache.
	 */
	public synchronized void replaced(long nowNanos, String cache, Object key) {
		changes(cache).add(key, false);
		flush(nowNanos);
	}

	/** Tells the other nodes to evict a key that this node has evicted. */
	public synchronized void evicted(long nowNanos, String cache, Object key) {
		changes(cache).add(key, true);
		flush(nowNanos);
	}

	/** Tells the other nodes to clear a cache that this node has cleared. */
	public synchronized void cleared(long nowNanos, String cache) {
		changes(cache).clear();
		flush(nowNanos);
	}

	private Changes changes(String cache) {
		return this.waiting.computeIfAbsent(cache, (absent) -> new Changes());
	}

	/**
	 * Records that a message could not be broadcast, for example because this node
	 * broadcasts too much. The other nodes clear their caches instead, as soon as a
	 * message gets through.
	 */
	public void refused() {
		this.isRefused = true;
	}

	private void flush(long nowNanos) {
		if (!this.waiting.isEmpty() && nowNanos - this.flushedNanos >= FLUSH_NANOS) {
			this.flushedNanos = nowNanos;
			send(nowNanos, this.waiting);
			this.again.add(new Batch(nowNanos + AGAIN_NANOS, this.waiting));
			this.waiting = new TreeMap<>();
		}
	}

	private void send(long nowNanos, Map<String, Changes> changes) {
		if (changes.size() > CACHES_MAX) {
			this.topic.broadcast(nowNanos, Eviction.clear(""));
			return;
		}
		changes.forEach((cache, change) -> {
			List<byte[]> messages = change.isCleared ? List.of(Eviction.clear(cache))
					: Eviction.encode(cache, change.keys.keySet(), MESSAGES_MAX);
			messages.forEach((message) -> this.topic.broadcast(nowNanos, message));
		});
	}

	@Override
	public void onMessage(long nowNanos, GossipMessage message) {
		byte[] payload = this.topic.receive(nowNanos, message);
		if (payload == null) {
			return;
		}
		Eviction eviction = Eviction.decode(payload);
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

	@Override
	public void onEvent(long nowNanos, MembershipEvent event) {
		this.topic.onEvent(nowNanos, event);
	}

	@Override
	public void joined(long nowNanos) {
		this.topic.joined(nowNanos);
	}

	/** Sends the waiting changes at once. Called before this node leaves. */
	public synchronized void flush() {
		send(this.flushedNanos, this.waiting);
		this.waiting = new TreeMap<>();
	}

	/**
	 * Sends the waiting changes, and repeats the evictions of a second ago. If this node
	 * may have missed messages, clears all its caches.
	 * @return the messages that this node may have missed
	 */
	@Override
	public List<MessagesMissed> onTimer(long nowNanos) {
		List<Batch> due = new ArrayList<>();
		List<MessagesMissed> missed = this.topic.onTimer(nowNanos);
		boolean isClear = !missed.isEmpty();
		synchronized (this) {
			if (this.isClearDue && nowNanos - this.clearNanos >= 0) {
				this.isClearDue = false;
				isClear = true;
			}
			if (!missed.isEmpty()) {
				this.isClearDue = true;
				this.clearNanos = nowNanos + AGAIN_NANOS;
			}
			flush(nowNanos);
			while (!this.again.isEmpty() && nowNanos - this.again.getFirst().dueNanos() >= 0) {
				Batch batch = this.again.removeFirst();
				send(nowNanos, batch.changes());
				due.add(batch);
			}
			if (this.isRefused && nowNanos - this.refusedNanos >= AGAIN_NANOS) {
				this.isRefused = false;
				this.refusedNanos = nowNanos;
				this.topic.broadcast(nowNanos, Eviction.clear(""));
			}
		}
		due.forEach((batch) -> batch.changes().forEach(this::evictAgain));
		if (isClear) {
			this.caches.clearAll();
		}
		return missed;
	}

	private void evictAgain(String cache, Changes changes) {
		if (changes.isCleared) {
			this.caches.clear(cache);
		}
		else {
			changes.keys.forEach((key, isEvictedHere) -> {
				if (isEvictedHere) {
					this.caches.evict(cache, key);
				}
			});
		}
	}

}
