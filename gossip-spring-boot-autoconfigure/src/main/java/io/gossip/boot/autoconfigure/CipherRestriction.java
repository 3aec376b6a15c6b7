package io.gossip.boot.autoconfigure;

import java.security.SecureRandom;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Limits the engines of a context to some cipher suites, which an {@link SSLContext} has
 * no setting for. The node needs nothing but engines.
 */
final class CipherRestriction extends SSLContextSpi {

	private final SSLContext context;

	private final String[] ciphers;

	private CipherRestriction(SSLContext context, String[] ciphers) {
		this.context = context;
		this.ciphers = ciphers;
	}

	static SSLContext apply(SSLContext context, String[] ciphers) {
		return new SSLContext(new CipherRestriction(context, ciphers), context.getProvider(), context.getProtocol()) {
		};
	}

	private SSLEngine restrict(SSLEngine engine) {
		engine.setEnabledCipherSuites(this.ciphers);
		return engine;
	}

	@Override
	protected SSLEngine engineCreateSSLEngine() {
		return restrict(this.context.createSSLEngine());
	}

	@Override
	protected SSLEngine engineCreateSSLEngine(String host, int port) {
		return restrict(this.context.createSSLEngine(host, port));
	}

	@Override
	protected SSLSessionContext engineGetServerSessionContext() {
		return this.context.getServerSessionContext();
	}

	@Override
	protected SSLSessionContext engineGetClientSessionContext() {
		return this.context.getClientSessionContext();
	}

	@Override
	protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
		throw new UnsupportedOperationException("The context is already initialized");
	}

	@Override
	protected SSLSocketFactory engineGetSocketFactory() {
		throw new UnsupportedOperationException("The ciphers of a socket would not be restricted");
	}

	@Override
	protected SSLServerSocketFactory engineGetServerSocketFactory() {
		throw new UnsupportedOperationException("The ciphers of a socket would not be restricted");
	}

}
