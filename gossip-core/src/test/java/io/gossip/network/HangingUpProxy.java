package io.gossip.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;

/** Accepts connections and closes them, as a sidecar does while its target is down. */
public final class HangingUpProxy {

	static final int PORT = 15001;

	private HangingUpProxy() {
	}

	public static void main(String[] args) throws IOException {
		ServerSocket server = new ServerSocket(PORT);
		Thread acceptor = new Thread(() -> {
			try {
				while (true) {
					server.accept().close();
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
		acceptor.setDaemon(true);
		acceptor.start();
		System.in.readAllBytes();
	}

}
