package io.gossip.internal.security;

import java.security.cert.CertificateExpiredException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.Finding.Rejected.Contact;

/**
 * Reports the peers whose packets this node refuses, because their keys or certificates
 * do not match. A description names the peer, the key ids of both sides and the setting
 * to change. Anybody may be the peer, so the advice is conditional, and never weakens
 * security.
 */
public final class RejectedPeers {

	/**
	 * The number of refused datagrams in a row after which their sender is reported.
	 * While a cluster changes its key, each datagram comes in two copies, and this node
	 * may be able to read only one of them.
	 */
	private static final int DATAGRAMS = 4;

	private static final int MAX_SOURCES = 64;

	private static final String SSL_BUNDLE = "gossip.security.ssl.bundle";

	private static final String IF_OURS = ". If it belongs to this cluster, ";

	private static final String WAYS = " For separate clusters, give this instance another gossip.transport.port, and"
			+ " put that into its gossip.seeds. For one cluster, give both the same gossip.security.key, and set"
			+ " gossip.transport.bind-address to 127.0.0.1.";

	private final NodeKeys keys;

	/** The ids of the keys in the settings of this node, or empty if there are none. */
	private final String own;

	private final Consumer<Finding> findings;

	/** By address: how many datagrams from it were refused in a row. */
	private final Map<Address, Integer> refused = new LinkedHashMap<>();

	public RejectedPeers(NodeKeys keys, Consumer<Finding> findings) {
		this.keys = keys;
		this.own = ids(keys.configured().stream().map(ClusterKey::id).toList());
		this.findings = findings;
	}

	/** The reasons why a TLS handshake with a peer failed. */
	public enum Problem {

		/** This node does not trust the certificate of the peer. */
		NOT_TRUSTED_HERE,

		/** The peer does not trust the certificate of this node. */
		NOT_TRUSTED_THERE,

		/** The peer does not use TLS. */
		NO_CERTIFICATE

	}

	/**
	 * Records an accepted datagram. It ends a series of refused ones from the same
	 * address.
	 */
	public void understood(Address source) {
		if (!this.refused.isEmpty()) {
			this.refused.remove(source);
		}
	}

	/**
	 * Records a refused datagram.
	 * @return whether its sender should be described now, because several datagrams in a
	 * row were refused
	 */
	public boolean isStranger(Address source) {
		if (this.refused.size() >= MAX_SOURCES && !this.refused.containsKey(source)) {
			this.refused.remove(this.refused.keySet().iterator().next());
		}
		return this.refused.merge(source, 1, Integer::sum) >= DATAGRAMS;
	}

	/** Describes a peer whose keys this node does not have. */
	public void unknownKey(Address peer, List<Integer> keyIds, boolean isAsked) {
		String problem = "Cannot decrypt packets from " + peer + ": it uses key " + ids(keyIds)
				+ ", but this node has ";
		String sentence = this.own.isEmpty()
				? problem + "no key" + (this.keys.isLocal() ? "." + WAYS : IF_OURS + "set gossip.security.key.")
				: problem + "key " + this.own + IF_OURS + "set the same gossip.security.key and gossip.cluster on both."
						+ " To change the key of a running cluster, follow the steps in the security guide.";
		report(peer, DropReason.UNKNOWN_KEY, contact(isAsked), sentence);
	}

	/** Describes the sender of datagrams, which do not show whether their key was set. */
	public void undecryptable(Address peer, int keyId) {
		if (this.keys.isLocal()) {
			report(peer, DropReason.UNKNOWN_KEY, Contact.UNSOLICITED, "Cannot decrypt packets from " + peer
					+ ": it belongs to another user, or has other security settings." + WAYS);
		}
		else {
			unknownKey(peer, List.of(keyId), /* isAsked= */ false);
		}
	}

	/** Describes a peer in protected mode whose secret this node does not have. */
	public void otherSecret(Address peer, boolean isAsked) {
		String problem = (this.keys.secret() != null) ? this.keys.secret().problem() : null;
		String cause = (problem != null)
				? "this process uses a temporary secret that no other process knows, because " + problem
						+ ". Make the home writable. Alternatively, provide that file yourself, with the same secret"
						+ " for both instances and with access only for this user."
				: "it admits only instances in protected mode that share its user's home directory.";
		report(peer, DropReason.UNKNOWN_KEY, contact(isAsked), this.own.isEmpty()
				? "Cannot communicate with " + peer + ": " + cause + WAYS : lacksKey(peer + " has no key"));
	}

	/**
	 * Describes a peer that does not encrypt.
	 * @param isAsked whether the peer has declined the handshake of this node
	 */
	public void notEncrypted(Address peer, boolean isAsked) {
		if (this.keys.isLocal()) {
			// This counts as a refusal, because no step of an upgrade is under way.
			report(peer, DropReason.UNKNOWN_KEY, contact(isAsked),
					"Cannot communicate with " + peer + ": it does not encrypt its packets, but this node does."
							+ " It may be the node of a test." + WAYS);
		}
		else {
			report(peer, DropReason.NOT_ENCRYPTED, contact(isAsked),
					lacksKey(peer + (isAsked ? " has no key" : " sends plaintext")));
		}
	}

	private String lacksKey(String finding) {
		return finding + ", but this node has key " + this.own + IF_OURS
				+ "set gossip.security.key there. To encrypt a cluster that is already"
				+ " running, follow the steps in the security guide.";
	}

	/** Describes a peer that has answered the hello of this node with something else. */
	public void noHello(Address peer) {
		report(peer, DropReason.MALFORMED, Contact.ASKED, peer + " is not a gossip port, or uses certificates" + IF_OURS
				+ "check the address, and set " + SSL_BUNDLE + " on all members or on none.");
	}

	/** Reports a peer that has declined the hello of this node. */
	public void otherCluster(Address peer) {
		this.findings.accept(new Finding.OtherCluster(peer));
	}

	/**
	 * Describes the sender of a packet that names a key of this node, but is not
	 * encrypted with it.
	 */
	public void forged(Address peer) {
		report(peer, DropReason.FORGED, Contact.UNSOLICITED,
				peer + " sent a packet that names a key of this node"
						+ (this.own.isEmpty() ? "" : " (" + this.own + ")")
						+ ", but fails authentication. It was corrupted in transit, or forged.");
	}

	/** Describes a peer with which the TLS handshake has failed. */
	public void notTrusted(Address peer, Problem problem, Throwable cause, boolean isAsked) {
		if (isExpiry(cause)) {
			report(peer, DropReason.NOT_TRUSTED, isAsked ? Contact.ASKED_AND_EXPIRED : Contact.UNSOLICITED,
					peer + " has an expired certificate (" + NodeCertificate.rootOf(cause) + ")" + IF_OURS
							+ "renew that, or correct the clock of this host.");
			return;
		}
		String sentence = peer + switch (problem) {
			case NOT_TRUSTED_HERE -> " has a certificate that this node does not trust ("
					+ NodeCertificate.rootOf(cause) + ")" + sameAuthority();
			case NOT_TRUSTED_THERE -> " does not trust the certificate of this node (" + NodeCertificate.rootOf(cause)
					+ ")" + sameAuthority();
			case NO_CERTIFICATE -> " does not use TLS" + IF_OURS + "set " + SSL_BUNDLE + " there.";
		};
		report(peer, DropReason.NOT_TRUSTED, contact(isAsked), sentence);
	}

	/**
	 * Describes a peer whose certificate comes from a trusted authority, but gives no
	 * access.
	 */
	public void notAdmitted(Address peer, String problem) {
		report(peer, DropReason.NOT_TRUSTED, Contact.CERTIFIED,
				peer + " is refused, because its certificate " + problem + ".");
	}

	private static boolean isExpiry(Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.anyMatch(CertificateExpiredException.class::isInstance);
	}

	private static String sameAuthority() {
		return IF_OURS + "the truststore of " + SSL_BUNDLE
				+ " on each must have the authority that has issued the certificate of the other,"
				+ " and both must allow a common cipher.";
	}

	/**
	 * Describes a peer that has sent a packet in the name of a node that its certificate
	 * does not contain.
	 */
	public void misnamed(Address peer, PeerIdentity identity) {
		report(peer, DropReason.NOT_TRUSTED, Contact.CERTIFIED,
				peer + " has a certificate for "
						+ (identity.names().isEmpty() ? "nobody" : String.join(", ", identity.names()))
						+ ", but sends packets as another node. It needs a certificate for its gossip.node.name.");
	}

	private static Contact contact(boolean isAsked) {
		return isAsked ? Contact.ASKED : Contact.UNSOLICITED;
	}

	private void report(Address peer, DropReason reason, Contact contact, String problem) {
		this.findings.accept(new Finding.Rejected(peer, reason, contact, problem));
	}

	private static String ids(List<Integer> keyIds) {
		return keyIds.stream().map(ClusterKey::text).collect(Collectors.joining(" and "));
	}

}
