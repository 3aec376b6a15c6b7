package io.gossip.internal.security;

import java.util.List;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a node: first {@code security.key}, then {@code security.previous-key} or
 * that of the user's {@link LocalSecret}. Only the event loop may use them, because a
 * {@link ClusterKey} is not thread-safe.
 *
 * @param all the keys, or empty if there are none
 * @param acceptsPlaintext whether the node also accepts plaintext packets, which are not
 * encrypted
 * @param secret the secret to which the last of the keys belongs, or null
 */
public record NodeKeys(List<ClusterKey> all, boolean acceptsPlaintext, @Nullable LocalSecret secret) {

	/** Stands for a node without a key or certificate. It accepts only plaintext. */
	public static final NodeKeys NONE = new NodeKeys(List.of(), true, null);

	/** Stands for a node with a certificate, which leaves encryption to TLS. */
	private static final NodeKeys CERTIFICATE = new NodeKeys(List.of(), false, null);

	/** Returns whether the node has a certificate instead of a shared key. */
	private boolean hasCertificate() {
		return !isEncrypted() && !this.acceptsPlaintext;
	}

	/** Returns the keys in the settings of a node that starts. */
	public static NodeKeys of(GossipConfig config) {
		if (config.sslContext().isPresent()) {
			return CERTIFICATE;
		}
		List<ClusterKey> keys = Stream.of(Settings.KEY, Settings.PREVIOUS_KEY)
			.flatMap((setting) -> config.find(setting).stream())
			.map((key) -> ClusterKey.parse(key, config.get(Settings.CLUSTER)))
			.toList();
		return keys.isEmpty() ? NONE : new NodeKeys(keys, config.get(Settings.ACCEPT_PLAINTEXT), null);
	}

	/**
	 * Like {@link #of}, but with the user's secret for a node in protected mode, and for
	 * one whose cluster gets its first key and may have been in that mode. This blocks.
	 */
	public static NodeKeys withLocalSecret(GossipConfig config) {
		if (config.isProtectedMode()) {
			LocalSecret secret = LocalSecret.obtain();
			return new NodeKeys(List.of(secret.key()), false, secret);
		}
		NodeKeys keys = of(config);
		LocalSecret secret = config.get(Settings.ACCEPT_PLAINTEXT) ? LocalSecret.find() : null;
		return (secret != null) ? new NodeKeys(List.of(keys.all.getFirst(), secret.key()), true, secret) : keys;
	}

	/** Returns the keys that the settings have, and that messages may therefore name. */
	List<ClusterKey> configured() {
		return (this.secret != null) ? this.all.subList(0, this.all.size() - 1) : this.all;
	}

	/** Returns whether the node has nothing but the secret of its user. */
	public boolean isLocal() {
		return this.secret != null && this.all.size() == 1;
	}

	/** Describes the keys by their ids. Any thread may call this method. */
	public SecurityStatus status(ClusterView view, int sessions) {
		List<ClusterKey> keys = configured();
		return new SecurityStatus(isEncrypted() || hasCertificate(), keys.isEmpty() ? null : keys.getFirst().toString(),
				(keys.size() < 2) ? null : keys.get(1).toString(), isEncrypted() && this.acceptsPlaintext,
				pendingMembers(view), sessions);
	}

	/**
	 * Returns the names of the live members whose records name another key than the
	 * first, or none.
	 */
	private List<String> pendingMembers(ClusterView view) {
		return isChanging() ? view.members()
			.stream()
			.filter((member) -> ((MemberRecord) member).keyId() != this.all.getFirst().id())
			.map(Member::name)
			.sorted()
			.toList() : List.of();
	}

	/** Returns whether the node encrypts its packets with one of these keys. */
	public boolean isEncrypted() {
		return !this.all.isEmpty();
	}

	/**
	 * Returns whether the cluster introduces or changes its key. The node then sends each
	 * datagram twice: with the new key, and as before the change, so that nodes with the
	 * old settings can read one of the two.
	 */
	public boolean isChanging() {
		return this.all.size() > 1 || (isEncrypted() && this.acceptsPlaintext);
	}

}
