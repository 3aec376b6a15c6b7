package io.gossip.internal.crypto;

import java.util.HashMap;
import java.util.Map;

/**
 * The sources that have recently sent sealed (encrypted) datagrams. While a running
 * cluster introduces a shared key, its members send each packet twice: sealed and in
 * plaintext. A receiver that can decrypt the sealed copies does not need the others, so
 * it ignores plaintext from a source for a second after each sealed datagram. This is
 * shorter than a restart, after which the source may send only plaintext.
 *
 * @param <S> the type of a source
 */
public final class SealedSources<S> {

	private static final long PAUSE_NANOS = 1_000_000_000L;

	private final int sourcesMax;

	private final Map<S, Long> sealedNanos = new HashMap<>();

	/**
	 * Creates an empty set of sources.
	 * @param sourcesMax the maximum number of sources. If there are more, all are
	 * forgotten.
	 */
	public SealedSources(int sourcesMax) {
		this.sourcesMax = sourcesMax;
	}

	/** Records a sealed datagram. */
	public void onSealed(S source, long nowNanos) {
		if (this.sealedNanos.size() >= this.sourcesMax) {
			this.sealedNanos.clear();
		}
		this.sealedNanos.put(source, nowNanos);
	}

	/** Returns whether to accept a plaintext datagram from a source. */
	public boolean acceptsPlaintext(S source, long nowNanos) {
		Long sealed = this.sealedNanos.isEmpty() ? null : this.sealedNanos.get(source);
		return sealed == null || nowNanos - sealed >= PAUSE_NANOS;
	}

}
