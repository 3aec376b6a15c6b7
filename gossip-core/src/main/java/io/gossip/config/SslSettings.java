package io.gossip.config;

import java.time.Duration;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

/**
 * Certificates that replace a shared key. The nodes create the keys for their datagrams
 * themselves, and exchange them only with nodes that have a certificate.
 *
 * @param context returns the certificate of this node with its private key, and the
 * authorities whose certificates this node trusts. The node calls it every few seconds.
 * If it returns another context, new streams use that one
 * @param keyLifetime the age of a key for datagrams at which the cluster creates a new
 * one
 */
public record SslSettings(Supplier<SSLContext> context, Duration keyLifetime) {

	/**
	 * Creates settings with a new key every day.
	 * @param context returns the certificate of this node and the authorities that it
	 * trusts
	 */
	public static SslSettings of(Supplier<SSLContext> context) {
		return new SslSettings(context, Duration.ofHours(24));
	}

	public SslSettings withKeyLifetime(Duration keyLifetime) {
		return new SslSettings(this.context, keyLifetime);
	}

}
