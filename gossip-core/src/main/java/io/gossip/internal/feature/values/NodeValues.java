package io.gossip.internal.feature.values;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

import io.gossip.ClusterValue;
import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.NodePhase;
import io.gossip.Subscription;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.Listeners;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.protocol.values.Values;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.text.Names;
import io.gossip.spi.NodeServices;
import io.gossip.spi.NodeServices.ValueChange;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster values for the application: a copy of the engine's for all threads. */
public final class NodeValues implements ClusterValues, NodeListener {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.values");

	/** How long writers and listeners wait for a derivation that is stuck. */
	private static final Duration DERIVATION_TIMEOUT = Duration.ofSeconds(10);

	private static final Duration SAVE_TIMEOUT = Duration.ofSeconds(2);

	private final Scheduler scheduler;

	private final NodeCalls calls;

	private final Node node;

	private final SortedMap<String, ClusterValue> values = new ConcurrentSkipListMap<>();

	/** The pauses of jobs, by what follows {@link Values#PAUSE_PREFIX} in their keys. */
	private final Map<String, ClusterValue> pauses = new ConcurrentHashMap<>();

	/** The values of the previous running node, until the node has joined again. */
	private final SortedMap<String, ClusterValue> before = new TreeMap<>();

	private final ValueQueue listeners;

	private final ValueQueue logged;

	private final Listeners<String> derivations;

	private final CoalescingTask deriving;

	/** Completes when the derivations have seen the latest change. */
	private volatile CompletableFuture<Void> derived = CompletableFuture.completedFuture(null);

	private volatile @Nullable SortedMap<String, ClusterValue> snapshot;

	public NodeValues(Scheduler scheduler, NodeCalls calls, Callbacks callbacks, Node node) {
		this.scheduler = scheduler;
		this.calls = calls;
		this.node = node;
		this.listeners = new ValueQueue(callbacks);
		this.logged = new ValueQueue(callbacks);
		this.logged.subscribe(NodeValues::log);
		this.derivations = new Listeners<>(callbacks);
		Callbacks.Lane lane = callbacks.newLane();
		this.deriving = new CoalescingTask((task) -> this.derived = CompletableFuture.runAsync(task, lane),
				() -> this.derivations.deliver("a change of the cluster values"));
	}

	/** Replaces the values by those of a new engine that takes over none. */
	public void started(Map<String, ClusterValue> initial) {
		this.before.putAll(this.values);
		this.values.clear();
		initial.forEach((key, value) -> {
			if (!keepPause(key, value)) {
				this.values.put(key, value);
			}
		});
		changed();
	}

	/** Reports the values that were removed while the node was stopped. */
	@Override
	public void afterPhase(NodePhase phase) {
		if (phase != NodePhase.JOINED) {
			return;
		}
		this.before.keySet().removeAll(this.values.keySet());
		this.before.forEach((key, value) -> this.listeners
			.publish(new ClusterValueChanged(key, value.value(), null, this.node.self().name(), this.scheduler.now())));
		this.before.clear();
	}

	@Override
	public void onValue(ClusterValueChanged change) {
		ClusterValue value = Values.valueAfter(change);
		if (keepPause(change.key(), value)) {
			return;
		}
		ClusterValue old = (value != null) ? this.values.put(change.key(), value) : this.values.remove(change.key());
		changed();
		if (old != null && old.value().equals(change.newValue())) {
			// The same text was written again, or the engine has restored what the
			// previous running node knew.
			return;
		}
		this.listeners.publish(change);
		// Log only changes after the join. The values that a node loads while it starts
		// are not news.
		if (this.node.phase() == NodePhase.JOINED) {
			this.logged.publish(change);
		}
	}

	/** Returns false if a value is one of the application. */
	private boolean keepPause(String key, @Nullable ClusterValue value) {
		boolean isPause = key.startsWith(Values.PAUSE_PREFIX);
		if (isPause && !Values.isRunKey(key)) {
			this.pauses.compute(key.substring(Values.PAUSE_PREFIX.length()), (id, old) -> value);
		}
		return isPause;
	}

	/** Returns a live view of the pauses of jobs. */
	public Map<String, ClusterValue> pauses() {
		return Collections.unmodifiableMap(this.pauses);
	}

	/**
	 * Changes one of the {@link #pauses()}, and returns why that may not last, or null.
	 */
	public @Nullable String changePause(String id, String value, @Nullable String user) {
		return save(Values.PAUSE_PREFIX + id, value, user, List.of()).unsaved();
	}

	private static void log(ClusterValueChanged change) {
		String what = (change.newValue() != null) ? "set to '" + change.newValue() + "'" : "removed";
		String who = ((change.user() != null) ? "the user '" + change.user() + "' on " : "") + change.writer();
		String before = (change.oldValue() != null) ? "was '" + change.oldValue() + "'" : "had no value";
		LOGGER.info("{}", printable("'" + change.key() + "' was " + what + " by " + who + " at "
				+ change.time().truncatedTo(ChronoUnit.MILLIS) + ", and " + before + " before"));
	}

	private static String printable(String text) {
		return text.replaceAll("\\p{Cntrl}", "?");
	}

	@Override
	public Optional<String> get(String key) {
		return Optional.ofNullable(this.values.get(key)).map(ClusterValue::value);
	}

	@Override
	public SortedMap<String, String> all() {
		SortedMap<String, String> all = new TreeMap<>();
		this.values.forEach((key, value) -> all.put(key, value.value()));
		return all;
	}

	@Override
	public SortedMap<String, ClusterValue> entries() {
		SortedMap<String, ClusterValue> current = this.snapshot;
		return (current != null) ? current : takeSnapshot();
	}

	private synchronized SortedMap<String, ClusterValue> takeSnapshot() {
		SortedMap<String, ClusterValue> current = Collections.unmodifiableSortedMap(new TreeMap<>(this.values));
		this.snapshot = current;
		return current;
	}

	private void changed() {
		synchronized (this) {
			this.snapshot = null;
		}
		if (!this.derivations.isEmpty()) {
			this.deriving.request();
		}
	}

	public Subscription derive(Runnable update) {
		return this.derivations.subscribe((change) -> update.run());
	}

	public void awaitDerivations() {
		CompletableFuture<Void> latest = this.derived;
		if (!latest.isDone()) {
			this.scheduler.awaitQuietly(latest, DERIVATION_TIMEOUT);
		}
	}

	public void setHeld(boolean isHeld) {
		this.listeners.setHeld(isHeld);
	}

	@Override
	public void put(String key, String value) {
		this.calls.call(write(key, Objects.requireNonNull(value, "value")));
		awaitDerivations();
	}

	@Override
	public CompletionStage<Void> putAsync(String key, String value) {
		return this.calls.callAsync(write(key, Objects.requireNonNull(value, "value")));
	}

	@Override
	public void remove(String key) {
		this.calls.call(write(key, null));
		awaitDerivations();
	}

	@Override
	public CompletionStage<Void> removeAsync(String key) {
		return this.calls.callAsync(write(key, null));
	}

	/** See {@link NodeServices#changeValue}. */
	public ValueChange change(String key, @Nullable String value, @Nullable String user, List<String> spellings) {
		check(key, value);
		return save(key, value, user, spellings);
	}

	private ValueChange save(String key, @Nullable String value, @Nullable String user, List<String> spellings) {
		Written written = this.calls.call((result) -> result.complete(replace(key, value, user, spellings)));
		boolean isDone = this.scheduler.awaitQuietly(written.unsaved, SAVE_TIMEOUT);
		awaitDerivations();
		return new ValueChange(written.previous,
				isDone ? written.unsaved.join().orElse(null) : "The save has not finished within "
						+ SAVE_TIMEOUT.toSeconds() + " s. It goes on, and health reports if it fails.");
	}

	/**
	 * The new value comes first and the spelling that applies last, so that neither the
	 * default nor an overridden value applies in between.
	 */
	private Written replace(String key, @Nullable String value, @Nullable String user, List<String> spellings) {
		String previous = get(spellings.isEmpty() ? key : spellings.getFirst()).orElse(null);
		SequencedSet<String> keys = new LinkedHashSet<>(spellings.reversed());
		if (value != null || !keys.contains(key)) {
			keys.addFirst(key);
		}
		String first = keys.removeFirst();
		CompletableFuture<Optional<String>> unsaved = this.node.putValue(first, value, user);
		try {
			for (String other : keys) {
				// The last save includes all earlier changes.
				unsaved = this.node.putValue(other, null, user);
			}
		}
		catch (GossipException | IllegalStateException ex) {
			throw new GossipException("The change of '" + key + "' may still take effect, but an old value is still"
					+ " stored under another spelling of that key, and may override the change."
					+ " Repeat the request. " + ex.getMessage(), ex);
		}
		return new Written(previous, unsaved);
	}

	private NodeCalls.Call<Void> write(String key, @Nullable String value) {
		check(key, value);
		return NodeCalls.Call.of(() -> {
			var _ = this.node.putValue(key, value, null);
		});
	}

	private static void check(String key, @Nullable String value) {
		int keyBytes = key.getBytes(StandardCharsets.UTF_8).length;
		int valueBytes = (value != null) ? value.getBytes(StandardCharsets.UTF_8).length : 0;
		if (!Values.isKey(key)) {
			throw new IllegalArgumentException("The key '" + printable(key) + "' has " + keyBytes
					+ " bytes of UTF-8, but must have 1 to " + WireLimits.MAX_VALUE_KEY_BYTES + ", " + Names.RULE);
		}
		if (key.startsWith(Values.PAUSE_PREFIX)) {
			throw new IllegalArgumentException("The key '" + key + "' is reserved. Choose another prefix");
		}
		if (valueBytes > WireLimits.MAX_VALUE_BYTES - keyBytes) {
			throw new IllegalArgumentException("The value of '" + key + "' has " + valueBytes
					+ " bytes, but key and value" + " together must not exceed " + WireLimits.MAX_VALUE_BYTES
					+ ". Store a reference instead");
		}
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterValueChanged> listener) {
		Objects.requireNonNull(listener, "listener");
		return this.listeners.subscribe((change) -> {
			awaitDerivations();
			listener.accept(change);
		});
	}

	private record Written(@Nullable String previous, CompletableFuture<Optional<String>> unsaved) {
	}

	/** What the values need from the node. Only the node thread calls the methods. */
	public interface Node {

		NodePhase phase();

		Member self();

		/**
		 * Writes a value, or removes it for null, and throws if the engine refuses.
		 * @return completes after the save, with the reason if the change may not last
		 */
		CompletableFuture<Optional<String>> putValue(String key, @Nullable String value, @Nullable String user);

	}

}
