package io.gossip.internal.runtime;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The current warnings of a node, for health checks. Each names the problem, the value
 * that causes it and what to do. A warning with a time limit expires unless it is set
 * again in time. Any thread may call the methods.
 */
final class NodeWarnings {

	private final LongSupplier clockNanos;

	private final Map<Kind, Warning> warnings = new EnumMap<>(Kind.class);

	NodeWarnings(LongSupplier clockNanos) {
		this.clockNanos = clockNanos;
	}

	/** What a warning is about. At most one warning of each kind exists at a time. */
	enum Kind {

		/** Another live process has the name of this node. */
		NAME_TAKEN,

		/**
		 * The keys or certificates of this node and of a peer do not match. This node has
		 * contacted the peer, probably as a seed.
		 */
		OTHER_KEY,

		/** A peer has no protocol version in common with this node. */
		OTHER_VERSION,

		/** The certificate of this node expires soon. */
		CERTIFICATE,

		/** The new certificate of this node is not valid, so the old one stays. */
		CERTIFICATE_REFUSED,

		/** No seed answers, or only seeds of another cluster. */
		NO_SEED,

		/** A member cannot reach the advertised address of this node. */
		ADDRESS_UNREACHABLE,

		/** Several running members advertise one address. */
		SHARED_ADDRESS,

		/** Two unrelated clusters have become one. */
		MERGED,

		/** The process cannot open sockets. */
		NO_FILE_DESCRIPTOR,

		/** Some members answer only over TCP. */
		TCP_ONLY,

		/** Other members suspect this node again and again. */
		SUSPECTED,

		/** Some members stop answering and come back again and again. */
		UNSTEADY_MEMBERS,

		/** A member publishes an invalid HTTP host or port. */
		INVALID_METADATA,

		/** This node owns no keys, for a reason that nobody has chosen. */
		OWNS_NOTHING,

		/** Work on a key has gone on for longer than the settling time after its loss. */
		OVERRUN

	}

	/**
	 * Sets a warning, which replaces the one of the same kind. It expires after the given
	 * time, unless it is set again before.
	 * @return whether there was no valid warning of this kind
	 */
	synchronized boolean set(Kind kind, String sentence, long validMillis) {
		long nowNanos = this.clockNanos.getAsLong();
		Warning replaced = this.warnings.put(kind,
				new Warning(sentence, nowNanos + TimeUnit.MILLISECONDS.toNanos(validMillis)));
		return replaced == null || replaced.endNanos - nowNanos <= 0;
	}

	/** Sets a warning that stays until it is replaced or cleared. */
	void set(Kind kind, String sentence) {
		// The longest validity amounts to 292 years, so the warning never expires.
		set(kind, sentence, Long.MAX_VALUE);
	}

	synchronized boolean has(Kind kind) {
		Warning warning = this.warnings.get(kind);
		return warning != null && warning.endNanos - this.clockNanos.getAsLong() > 0;
	}

	synchronized void clear(Kind kind) {
		this.warnings.remove(kind);
	}

	/** Returns the texts of the warnings that have not expired. */
	synchronized List<String> sentences() {
		long nowNanos = this.clockNanos.getAsLong();
		return this.warnings.values()
			.stream()
			.filter((warning) -> warning.endNanos - nowNanos > 0)
			.map(Warning::sentence)
			.toList();
	}

	private record Warning(String sentence, long endNanos) {
	}

}
