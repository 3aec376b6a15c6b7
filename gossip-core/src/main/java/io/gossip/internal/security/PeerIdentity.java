package io.gossip.internal.security;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import io.gossip.NodeId;
import io.gossip.internal.protocol.wire.PacketHeader;

/**
 * The nodes in whose name the holder of a certificate may send packets. The certificate
 * contains the names, and the identity of a node is computed from its name.
 *
 * @param names the names in the certificate
 * @param ids the identities of nodes with these names
 * @param clusterId the number by which packets identify the cluster
 */
public record PeerIdentity(List<String> names, List<Long> ids, int clusterId) {

	/** The code of a DNS name in {@link X509Certificate#getSubjectAlternativeNames}. */
	private static final int DNS = 2;

	private static final int URI = 6;

	/**
	 * The maximum number of names that are read from a certificate. Further names are
	 * ignored.
	 */
	private static final int NAMES_MAX = 64;

	/** Returns the identities in a certificate, none if it cannot be read. */
	public static PeerIdentity of(X509Certificate certificate, String cluster) {
		List<String> names = new ArrayList<>();
		try {
			Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
			for (List<?> name : (alternatives != null) ? alternatives : List.<List<?>>of()) {
				if ((name.get(0).equals(DNS) || name.get(0).equals(URI)) && names.size() < NAMES_MAX) {
					names.add(String.valueOf(name.get(1)));
				}
			}
		}
		catch (CertificateParsingException ex) {
			names.clear();
		}
		return new PeerIdentity(List.copyOf(names),
				names.stream().map((name) -> NodeId.ofName(cluster, name).value()).toList(),
				PacketHeader.clusterIdOf(cluster));
	}

	/**
	 * Returns whether the certificate names the sender of a packet. For packets of other
	 * clusters, this is true. The engine drops them later, and reports the wrong cluster.
	 */
	public boolean isSender(byte[] packet, int offset, int length) {
		return PacketHeader.clusterIdOf(packet, offset, length) != this.clusterId
				|| this.ids.contains(PacketHeader.senderOf(packet, offset, length));
	}

}
