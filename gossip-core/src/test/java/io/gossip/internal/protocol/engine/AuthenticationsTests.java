package io.gossip.internal.protocol.engine;

import javax.net.ssl.SSLContext;

import io.gossip.ServiceMetadata;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class AuthenticationsTests {

	@ParameterizedTest
	@ValueSource(strings = { ServiceMetadata.SERVICE, ServiceMetadata.HTTP_PORT, ServiceMetadata.MANAGEMENT_PORT })
	void aMemberThatCanBeCalledOrScrapedAwaitsItsCertificateUntilItSendsAFrame(String key) throws Exception {
		SSLContext context = SSLContext.getDefault();
		EngineHarness harness = new EngineHarness(7);
		Node node = harness.node("node", (config) -> config.sslContext(() -> context));
		node.join();
		TestPeer peer = harness.peer("peer");
		peer.metadata.put(key, "8080");
		peer.introduce(node);
		assertThat(node.engine.view().awaitsCertificate(peer.member())).isTrue();
		peer.tellByConnection(node, (packet) -> packet.ping(1));
		assertThat(node.engine.view().awaitsCertificate(peer.member())).isFalse();
	}

}
