package io.gossip;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * An IP address and a port. It never contains a host name, so comparing two addresses
 * needs no name lookup. An IPv4 address equals its IPv6-mapped form ({@code
 * ::ffff:a.b.c.d}).
 */
@JsonIncludeProperties({ "host", "port" })
public final class Address {

	private static final long MAPPED_PREFIX = 0xFFFFL << 32;

	private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|[01]?\\d?\\d)";

	/**
	 * The pattern of an IP address with a port. The JDK would look up an invalid address
	 * as a name, unless it is in brackets, so an IPv4 address must be valid to match.
	 */
	private static final Pattern TEXT = Pattern
		.compile("(" + OCTET + "(?:\\." + OCTET + "){3}|\\[[0-9a-fA-F:.]*:[0-9a-fA-F:.]*]):(\\d{1,5})");

	private final long high;

	private final long low;

	private final int port;

	/**
	 * Creates an address from the two halves of its IPv6 form.
	 * @hidden
	 */
	@Internal
	public Address(long high, long low, int port) {
		if (port < 0 || port > 0xFFFF) {
			throw new IllegalArgumentException("port " + port + " is not within 0 to 65535");
		}
		this.high = high;
		this.low = low;
		this.port = port;
	}

	/**
	 * Returns the first eight octets of the IPv6 address, or of the mapped form of an
	 * IPv4 address.
	 * @hidden
	 */
	@Internal
	public long high() {
		return this.high;
	}

	/**
	 * Returns the last eight octets of that form.
	 * @hidden
	 */
	@Internal
	public long low() {
		return this.low;
	}

	/** Returns the port, from 0 to 65535. */
	@JsonProperty("port")
	public int port() {
		return this.port;
	}

	/**
	 * Creates an IPv4 address.
	 * @param ip the four octets, most significant first
	 * @param port the port, 0 to 65535
	 * @hidden
	 */
	@Internal
	public static Address ofIpv4(int ip, int port) {
		return new Address(0, MAPPED_PREFIX | (ip & 0xFFFFFFFFL), port);
	}

	/**
	 * Creates an address from the octets that {@code InetAddress.getAddress()} returns.
	 * @param octets four or sixteen octets
	 * @param port the port, 0 to 65535
	 * @throws IllegalArgumentException if the number of octets or the port is invalid
	 * @hidden
	 */
	@Internal
	public static Address ofOctets(byte[] octets, int port) {
		if (octets.length == 4) {
			return ofIpv4((int) bigEndian(octets, 0, 4), port);
		}
		if (octets.length == 16) {
			return new Address(bigEndian(octets, 0, 8), bigEndian(octets, 8, 8), port);
		}
		throw new IllegalArgumentException("an IP address has 4 or 16 octets, not " + octets.length);
	}

	/**
	 * Parses an IP address with a port, such as {@code 10.0.0.7:7946} or {@code
	 * [2001:db8::1]:7946}. Host names are not resolved.
	 * @throws IllegalArgumentException if the text is not an IP address and a port
	 */
	public static Address parse(String text) {
		Matcher matcher = TEXT.matcher(text);
		if (matcher.matches()) {
			try {
				return ofOctets(InetAddress.getByName(matcher.group(1)).getAddress(),
						Integer.parseInt(matcher.group(2)));
			}
			catch (UnknownHostException ex) {
				// The text matches the pattern but is no valid address, such as
				// [:::]. The exception below reports it.
			}
		}
		throw new IllegalArgumentException(
				"'" + text + "' is not an IP address and a port, such as 10.0.0.7:7946 or [2001:db8::1]:7946");
	}

	private static long bigEndian(byte[] octets, int offset, int length) {
		long value = 0;
		for (int i = 0; i < length; i++) {
			value = (value << 8) | (octets[offset + i] & 0xFF);
		}
		return value;
	}

	/** Returns whether this is an IPv4 address. */
	public boolean isIpv4() {
		return this.high == 0 && (this.low >>> 32) == 0xFFFFL;
	}

	/**
	 * Returns whether this is the wildcard address, which stands for all addresses of a
	 * host and cannot be used as a destination.
	 * @hidden
	 */
	@Internal
	public boolean isWildcard() {
		return (isIpv4()) ? (int) this.low == 0 : this.high == 0 && this.low == 0;
	}

	/** Returns whether this is a loopback address, which only this host can reach. */
	public boolean isLoopback() {
		return (isIpv4()) ? ((this.low >>> 24) & 0xFF) == 127 : this.high == 0 && this.low == 1;
	}

	/**
	 * Returns whether this is a link-local address, which only hosts on the same network
	 * segment can reach.
	 * @hidden
	 */
	@Internal
	public boolean isLinkLocal() {
		return (isIpv4()) ? ((this.low >>> 16) & 0xFFFF) == 0xA9FE : (this.high >>> 54) == 0xFE80 >>> 6;
	}

	/** Returns the octets: four for IPv4, sixteen for IPv6. */
	public byte[] octets() {
		byte[] octets = new byte[isIpv4() ? 4 : 16];
		for (int i = 0; i < octets.length; i++) {
			int fromEnd = octets.length - 1 - i;
			octets[i] = (byte) ((fromEnd < 8) ? this.low >>> (8 * fromEnd) : this.high >>> (8 * (fromEnd - 8)));
		}
		return octets;
	}

	/**
	 * Returns an address with the same host and the given port.
	 * @param newPort the port, 0 to 65535
	 * @hidden
	 */
	@Internal
	public Address withPort(int newPort) {
		return new Address(this.high, this.low, newPort);
	}

	/**
	 * Returns the host without the port, such as {@code 10.0.0.7} or
	 * {@code 2001:db8:0:0:0:0:0:1}.
	 */
	@JsonProperty("host")
	public String host() {
		StringBuilder text = new StringBuilder();
		if (isIpv4()) {
			for (int shift = 24; shift >= 0; shift -= 8) {
				text.append((this.low >>> shift) & 0xFF).append((shift > 0) ? "." : "");
			}
			return text.toString();
		}
		for (int group = 0; group < 8; group++) {
			long half = (group < 4) ? this.high : this.low;
			text.append((group > 0) ? ":" : "").append(Long.toHexString((half >>> (48 - 16 * (group % 4))) & 0xFFFF));
		}
		return text.toString();
	}

	/**
	 * Returns host and port, such as {@code 10.0.0.7:7946} or
	 * {@code [2001:db8:0:0:0:0:0:1]:7946}.
	 */
	@Override
	public String toString() {
		return ((isIpv4()) ? host() : "[" + host() + "]") + ":" + this.port;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Address that && this.high == that.high && this.low == that.low
				&& this.port == that.port;
	}

	@Override
	public int hashCode() {
		return 31 * (31 * Long.hashCode(this.high) + Long.hashCode(this.low)) + this.port;
	}

}
