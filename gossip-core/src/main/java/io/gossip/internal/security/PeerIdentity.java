package io.gossip.internal.security;

import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.gossip.NodeId;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * The nodes in whose name the holder of a certificate may send packets. The certificate
 * contains the names, and the identity of a node is computed from its name.
 *
 * @param names the names in the certificate
 * @param ids the identities of nodes with these names
 * @param clusterId the number by which packets identify the cluster
 * @param end when the certificate or one of its issuers expires
 * @param isForBothSides whether the certificate may both open and accept connections
 */
public record PeerIdentity(List<String> names, List<Long> ids, int clusterId, Instant end, boolean isForBothSides) {

	/** The extended key usages serverAuth and clientAuth (RFC 5280, section 4.2.1.12). */
	private static final List<String> BOTH_SIDES = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");

	private static final String ANY_USAGE = "2.5.29.37.0";

	/** The code of a DNS name in {@link X509Certificate#getSubjectAlternativeNames}. */
	private static final int DNS = 2;

	private static final int URI = 6;

	/**
	 * The maximum number of names that are read from a certificate. Further names are
	 * ignored.
	 */
	private static final int MAX_NAMES = 64;

	/**
	 * Returns the identities in a certificate, none if it cannot be read.
	 * @param chain the certificate, followed by those of its issuers
	 */
	public static PeerIdentity of(Certificate[] chain, String cluster) {
		X509Certificate certificate = (X509Certificate) chain[0];
		Instant end = Stream.of(chain)
			.map((each) -> ((X509Certificate) each).getNotAfter().toInstant())
			.min(Comparator.naturalOrder())
			.orElseThrow();
		List<String> names = new ArrayList<>();
		boolean isForBothSides = false;
		try {
			List<String> usages = certificate.getExtendedKeyUsage();
			isForBothSides = usages == null || usages.containsAll(BOTH_SIDES) || usages.contains(ANY_USAGE);
			Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
			for (List<?> name : (alternatives != null) ? alternatives : List.<List<?>>of()) {
				if ((name.get(0).equals(DNS) || name.get(0).equals(URI)) && names.size() < MAX_NAMES) {
					names.add(String.valueOf(name.get(1)));
				}
			}
		}
		catch (CertificateParsingException ex) {
			names.clear();
		}
		names.removeIf((name) -> name.contains("*") || !Names.isValid(name));
		return new PeerIdentity(List.copyOf(names),
				names.stream().map((name) -> NodeId.ofName(cluster, name).value()).toList(),
				PacketHeader.clusterIdOf(cluster), end, isForBothSides);
	}

	/**
	 * Returns whether the certificate names the sender of a packet. For packets of other
	 * clusters, this is true. The engine drops them later, and reports the wrong cluster.
	 */
	public boolean isSender(byte[] packet, int offset, int length) {
		return PacketHeader.clusterIdOf(packet, offset, length) != this.clusterId
				|| this.ids.contains(PacketHeader.senderOf(packet, offset, length));
	}

	/**
	 * Returns why the certificate gives no access, although its authority is trusted, or
	 * null. The rule is the same whichever side has opened the connection.
	 */
	public @Nullable String findProblem(Instant now, Set<String> revoked) {
		if (this.names.isEmpty()) {
			return "has no DNS or URI name without a wildcard";
		}
		if (!this.isForBothSides) {
			return "does not allow both serverAuth and clientAuth";
		}
		if (now.isAfter(this.end)) {
			return "has expired on " + this.end;
		}
		return this.names.stream()
			.filter(revoked::contains)
			.findFirst()
			.map((name) -> "names the revoked node " + name)
			.orElse(null);
	}

	/**
	 * Returns whether a packet may go to the holder of the certificate, who may have got
	 * the address of the member for which it is meant. A correction may, because it tells
	 * a peer of another cluster so.
	 * @param header a buffer with the header of the packet at position 0
	 */
	public boolean isReceiver(ByteBuffer header) {
		long destination = PacketHeader.destinationOf(header);
		return destination == 0 || this.ids.contains(destination) || PacketHeader.isCorrection(header);
	}

}
