package io.gossip.internal.crypto;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The sources that have recently sent encrypted datagrams. While a running cluster
 * introduces a shared key, its members send each packet twice: encrypted and in
 * plaintext. A receiver that can decrypt the encrypted copies does not need the others,
 * so it ignores plaintext from a source for a second after each encrypted datagram. This
 * is shorter than a restart, after which the source may send only plaintext.
 *
 * @param <S> the type of a source
 */
public final class EncryptingSources<S> {

	private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

	private final int maxSources;

	private final Map<S, Long> encryptedNanos = new HashMap<>();

	/**
	 * Creates an empty set of sources.
	 * @param maxSources the maximum number of sources. If there are more, all are
	 * forgotten.
	 */
	public EncryptingSources(int maxSources) {
		this.maxSources = maxSources;
	}

	/** Records an encrypted datagram. */
	public void onEncrypted(S source, long nowNanos) {
		if (this.encryptedNanos.size() >= this.maxSources) {
			this.encryptedNanos.clear();
		}
		this.encryptedNanos.put(source, nowNanos);
	}

	/** Returns whether to accept a plaintext datagram from a source. */
	public boolean acceptsPlaintext(S source, long nowNanos) {
		Long encrypted = this.encryptedNanos.isEmpty() ? null : this.encryptedNanos.get(source);
		return encrypted == null || nowNanos - encrypted >= TIMEOUT_NANOS;
	}

}
