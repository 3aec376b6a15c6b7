package io.gossip.internal.support;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores and logs the warnings of a node and its integrations, so that the log, health,
 * metrics and the cluster page agree. A warning is logged once when it begins, and once
 * when it is cleared. Any thread may call the methods.
 */
public final class Warnings {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.node.GossipNode");

	/** A fault of a whole service can cause a warning for each of its members. */
	private static final int MAX_SHOWN = 50;

	private static final long NOTICE_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

	private final LongSupplier clockNanos;

	private final Supplier<String> nodeName;

	private final Map<Key, Entry> entries = new TreeMap<>(Comparator.comparing(Key::kind).thenComparing(Key::subject));

	private final Map<String, Long> noticedNanos = new HashMap<>();

	public Warnings(LongSupplier clockNanos, Supplier<String> nodeName) {
		this.clockNanos = clockNanos;
		this.nodeName = nodeName;
	}

	/** Like {@link #raise(Warning, String, String)}, for a kind with a single subject. */
	public void raise(Warning kind, String text) {
		raise(kind, "", text);
	}

	/**
	 * Begins a warning, or renews it and updates its text.
	 * @param subject tells apart several warnings of one kind
	 * @param text the problem and what to do
	 */
	public void raise(Warning kind, String subject, String text) {
		raise(kind, subject, text, text);
	}

	/**
	 * Raises a warning with confidential details, for the log and
	 * {@link #detailedTexts()}.
	 */
	public void raise(Warning kind, String subject, String text, String detailed) {
		if (put(kind, subject, text, detailed, false)) {
			log(detailed);
		}
	}

	/** Like {@link #raise}, but a warning that is renewed keeps its text. */
	public void raiseKeepingText(Warning kind, String subject, String text) {
		String kept;
		synchronized (this) {
			kept = Objects.requireNonNullElse(textOf(kind, this.entries.get(new Key(kind, subject))), text);
			if (!put(kind, subject, kept, kept, false)) {
				return;
			}
		}
		log(kept);
	}

	/**
	 * Begins or clears a warning. Unlike with {@link #raise}, another text is another
	 * problem, which is logged as well.
	 * @param text the problem and what to do, or null if there is none
	 */
	public void set(Warning kind, String subject, @Nullable String text) {
		if (text == null) {
			clear(kind, subject);
		}
		else {
			set(kind, subject, text, text);
		}
	}

	/**
	 * Like {@link #set(Warning, String, String)}, for a problem with confidential
	 * details.
	 * @param detailed replaces the text in the log and in {@link #detailedTexts()}
	 */
	public void set(Warning kind, String subject, String text, String detailed) {
		if (put(kind, subject, text, detailed, true)) {
			log(detailed);
		}
	}

	private void log(String text) {
		LOGGER.warn("Gossip node '{}': {}", this.nodeName.get(), text);
	}

	/** Stores a warning, and returns whether the caller must log it. */
	private synchronized boolean put(Warning kind, String subject, String text, String detailed, boolean logsChanges) {
		long nowNanos = this.clockNanos.getAsLong();
		Key key = new Key(kind, subject);
		Entry old = this.entries.get(key);
		boolean isNew = old == null || textOf(kind, old) == null || (logsChanges && !detailed.equals(old.detailed));
		this.entries.put(key, new Entry(text, detailed, (old == null || isNew) ? detailed : old.logged, nowNanos));
		return isNew;
	}

	public void clear(Warning kind) {
		clear(kind, "");
	}

	/** Ends a warning, if there is one. */
	public void clear(Warning kind, String subject) {
		Entry entry;
		synchronized (this) {
			entry = this.entries.remove(new Key(kind, subject));
		}
		if (entry != null && textOf(kind, entry) != null) {
			LOGGER.info("Gossip node '{}' no longer warns: {}", this.nodeName.get(), entry.logged.split("\\. ", 2)[0]);
		}
	}

	/** Forgets the node's own warnings, because it no longer takes part in a cluster. */
	public synchronized void reset() {
		this.entries.keySet()
			.removeIf((key) -> key.kind != Warning.INTEGRATION && key.kind != Warning.INTEGRATION_INCIDENT
					&& key.kind != Warning.LISTENER_BLOCKED);
	}

	public synchronized boolean has(Warning kind) {
		return this.entries.entrySet()
			.stream()
			.anyMatch((entry) -> entry.getKey().kind == kind && textOf(kind, entry.getValue()) != null);
	}

	/** Returns the texts of the current warnings, the most serious first. */
	public List<String> texts() {
		return current(Entry::text);
	}

	/** Like {@link #texts()}, but with the confidential details. */
	public List<String> detailedTexts() {
		return current(Entry::detailed);
	}

	private synchronized List<String> current(Function<Entry, String> text) {
		this.entries.entrySet().removeIf((entry) -> textOf(entry.getKey().kind, entry.getValue()) == null);
		return this.entries.values().stream().map(text).limit(MAX_SHOWN).toList();
	}

	private @Nullable String textOf(Warning kind, @Nullable Entry entry) {
		return (entry != null && this.clockNanos.getAsLong() - entry.raisedNanos < kind.lifetimeNanos()) ? entry.text
				: null;
	}

	/**
	 * Logs something that needs no action on this node at INFO, at most once an hour.
	 * @param subject one of a fixed set of values
	 */
	public void notice(String subject, String text) {
		synchronized (this) {
			long nowNanos = this.clockNanos.getAsLong();
			Long lastNanos = this.noticedNanos.get(subject);
			if (lastNanos != null && nowNanos - lastNanos < NOTICE_INTERVAL_NANOS) {
				return;
			}
			this.noticedNanos.put(subject, nowNanos);
		}
		LOGGER.info("Gossip node '{}': {}", this.nodeName.get(), text);
	}

	private record Key(Warning kind, String subject) {
	}

	/** The end of a warning quotes the text that was logged, so that the lines match. */
	private record Entry(String text, String detailed, String logged, long raisedNanos) {
	}

}
