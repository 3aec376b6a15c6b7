package io.gossip.boot.autoconfigure;

import java.net.Socket;
import java.security.KeyManagementException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.SslBundle;

/**
 * Presents the key of a bundle's {@code key.alias} as a client too. Spring Boot applies
 * that setting only to servers.
 */
final class AliasKeyManager extends X509ExtendedKeyManager {

	private final X509ExtendedKeyManager keys;

	private final String alias;

	private AliasKeyManager(X509ExtendedKeyManager keys, String alias) {
		this.keys = keys;
		this.alias = alias;
	}

	static SSLContext contextOf(SslBundle bundle) {
		SSLContext context = bundle.createSslContext();
		String alias = bundle.getKey().getAlias();
		if (alias != null) {
			KeyManager[] managers = Arrays.stream(bundle.getManagers().getKeyManagers())
				.map((each) -> (each instanceof X509ExtendedKeyManager keys) ? new AliasKeyManager(keys, alias) : each)
				.toArray(KeyManager[]::new);
			try {
				context.init(managers, bundle.getManagers().getTrustManagers(), null);
			}
			catch (KeyManagementException ex) {
				throw new IllegalStateException("The key '" + alias + "' of the SSL bundle cannot be used", ex);
			}
		}
		return context;
	}

	@Override
	public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
		return this.alias;
	}

	@Override
	public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
		return this.alias;
	}

	@Override
	public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
		return this.alias;
	}

	@Override
	public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
		return this.alias;
	}

	@Override
	public String[] getClientAliases(String type, Principal[] issuers) {
		return new String[] { this.alias };
	}

	@Override
	public String[] getServerAliases(String type, Principal[] issuers) {
		return new String[] { this.alias };
	}

	@Override
	public X509Certificate @Nullable [] getCertificateChain(String name) {
		return this.keys.getCertificateChain(name);
	}

	@Override
	public @Nullable PrivateKey getPrivateKey(String name) {
		return this.keys.getPrivateKey(name);
	}

}
