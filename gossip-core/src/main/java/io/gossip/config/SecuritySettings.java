package io.gossip.config;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramSealer;
import org.jspecify.annotations.Nullable;

/**
 * Settings for the encryption of packets. With a shared key or certificates, packets are
 * sealed: only members can read or send them. {@link #toString()} contains no keys, so
 * the settings can be logged.
 *
 * @param key 32 random bytes in Base64, the same on all nodes; null if the cluster has no
 * shared key
 * @param previousKey the old key, which this node also uses while the cluster changes its
 * key; null otherwise
 * @param acceptPlaintext whether this node also sends and accepts packets that are not
 * sealed. This is for the time in which a running cluster introduces a key
 * @param ssl certificates, which replace a shared key; null if there are none
 */
public record SecuritySettings(@Nullable String key, @Nullable String previousKey, boolean acceptPlaintext,
		@Nullable SslSettings ssl) {

	public static final SecuritySettings DEFAULTS = new SecuritySettings(null, null, false, null);

	public SecuritySettings withKey(@Nullable String key) {
		return new SecuritySettings(key, this.previousKey, this.acceptPlaintext, this.ssl);
	}

	public SecuritySettings withPreviousKey(@Nullable String previousKey) {
		return new SecuritySettings(this.key, previousKey, this.acceptPlaintext, this.ssl);
	}

	public SecuritySettings withAcceptPlaintext(boolean acceptPlaintext) {
		return new SecuritySettings(this.key, this.previousKey, acceptPlaintext, this.ssl);
	}

	public SecuritySettings withSsl(@Nullable SslSettings ssl) {
		return new SecuritySettings(this.key, this.previousKey, this.acceptPlaintext, ssl);
	}

	/** Returns whether this node seals its packets. */
	public boolean isSealed() {
		return this.key != null || this.ssl != null;
	}

	/** Returns the number of bytes that the seal adds to each datagram. */
	public int datagramOverheadBytes() {
		return isSealed() ? DatagramSealer.OVERHEAD_BYTES : 0;
	}

	/**
	 * Returns the keys in these settings: none, the key, or the key and the previous one.
	 * @param cluster the name of the cluster
	 */
	public List<ClusterKey> keys(String cluster) {
		List<ClusterKey> keys = new ArrayList<>();
		if (this.key != null) {
			keys.add(ClusterKey.of(decode(this.key), cluster));
		}
		if (this.previousKey != null) {
			keys.add(ClusterKey.of(decode(this.previousKey), cluster));
		}
		return keys;
	}

	/**
	 * Decodes a key. Files with secrets often end with a line break, which is ignored.
	 * @throws IllegalArgumentException if the text is not Base64
	 */
	static byte[] decode(String key) {
		return Base64.getDecoder().decode(key.strip());
	}

	/**
	 * Returns the settings as text, with key ids instead of keys.
	 * @param cluster the name of the cluster, on which the key ids depend
	 */
	String toString(String cluster) {
		List<ClusterKey> keys = keys(cluster);
		return "SecuritySettings[key=" + (keys.isEmpty() ? "none" : "id " + keys.get(0)) + ", previousKey="
				+ ((keys.size() < 2) ? "none" : "id " + keys.get(1)) + ", acceptPlaintext=" + this.acceptPlaintext
				+ ", ssl=" + ((this.ssl != null) ? "set" : "none") + "]";
	}

	@Override
	public String toString() {
		return "SecuritySettings[key=" + ((this.key != null) ? "set" : "none") + ", previousKey="
				+ ((this.previousKey != null) ? "set" : "none") + ", acceptPlaintext=" + this.acceptPlaintext + ", ssl="
				+ ((this.ssl != null) ? "set" : "none") + "]";
	}

}
