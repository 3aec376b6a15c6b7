package io.gossip.boot.endpoint;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.NodePhase;
import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/** All endpoints answer alike when they cannot make a change. */
class AnswersIT {

	@AutoClose
	private final ConfigurableApplicationContext seed = TestNode.run(Empty.class);

	@AutoClose
	private final ConfigurableApplicationContext shop = TestNode.web(Shop.class, TestNode.seed(this.seed),
			"--spring.application.name=shop", "--gossip.node.name=one", "--management.endpoints.web.exposure.include=*",
			"--management.endpoints.access.default=unrestricted");

	private final List<String> audited = this.shop.getBean(Shop.class).audited;

	private String send(String method, String path, String json) throws Exception {
		String port = this.shop.getEnvironment().getRequiredProperty("local.server.port");
		HttpResponse<String> response = TestNode.HTTP
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path))
				.header("Content-Type", "application/json")
				.method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
				.build(), HttpResponse.BodyHandlers.ofString());
		return response.statusCode() + " " + response.body();
	}

	@Test
	void aNodeThatHasLeftAnswers503ToEachChangeThatNeedsTheCluster() throws Exception {
		assertThat(send("POST", "gossip", "{'action': 'leave'}")).startsWith("200");
		assertOnlyChangesThatNeedNoClusterSucceed();
	}

	@Test
	void aNodeThatIsJoiningAnswers503ToEachChangeThatNeedsTheCluster() throws Exception {
		this.seed.close();
		assertThat(send("POST", "gossip", "{'action': 'rejoin'}")).startsWith("200");
		TestNode.awaitPhase(this.shop, NodePhase.JOINING);
		assertOnlyChangesThatNeedNoClusterSucceed();
	}

	private void assertOnlyChangesThatNeedNoClusterSucceed() throws Exception {
		assertThat(List.of(send("POST", "gossipvalues/shop.limit", "{'value': '1'}"),
				// Only the cluster knows whether this key exists or is a misspelling.
				send("POST", "gossipvalues/shop.limits", "{'value': '1'}"),
				send("DELETE", "gossipvalues/shop.limit", ""),
				send("POST", "gossip", "{'action': 'run', 'job': 'report'}"),
				send("POST", "gossip", "{'action': 'pause', 'job': 'report'}"),
				send("POST", "gossip", "{'action': 'resume', 'job': 'report'}")))
			.allSatisfy((answer) -> assertThat(answer).startsWith("503 {\"problem\":"));
		assertThat(this.audited).isEmpty();

		assertThat(send("POST", "serviceregistry", "{'status': 'OUT_OF_SERVICE'}")).startsWith("200");
		assertThat(send("POST", "gossiprevocations", "{'node': 'two'}")).startsWith("200").contains("\"revoked\":true");
		assertThat(send("DELETE", "gossiprevocations/two", "")).startsWith("200").contains("\"revoked\":false");
	}

	@Test
	void aRevocationThatTheStoreDoesNotConfirmIsAuditedAndAnInvalidOneIsNot() throws Exception {
		assertThat(send("POST", "gossiprevocations", "{'node': 'two'}")).startsWith("200");
		this.audited.clear();
		this.shop.getBean(Store.class).losesReplies = true;
		assertThat(send("POST", "gossiprevocations", "{'node': ' '}")).startsWith("400");
		assertThat(List.of(send("POST", "gossiprevocations", "{'node': 'three'}"),
				send("DELETE", "gossiprevocations/two", "")))
			.allSatisfy((answer) -> assertThat(answer).startsWith("503").contains("may or may not"));
		assertThat(this.audited).containsExactly("GOSSIP_NODE_REVOKED", "GOSSIP_NODE_REINSTATED");
	}

	@Test
	void aRevocationThatWasCertainlyNotMadeIsNotAudited() throws Exception {
		Store store = this.shop.getBean(Store.class);
		store.isContended = true;
		assertThat(send("POST", "gossiprevocations", "{'node': 'two'}")).startsWith("503").contains("Other nodes");
		store.isDown = true;
		assertThat(List.of(send("POST", "gossiprevocations", "{'node': 'two'}"),
				send("DELETE", "gossiprevocations/two", "")))
			.allSatisfy((answer) -> assertThat(answer).startsWith("503").contains("Nothing was changed"));
		assertThat(this.audited).isEmpty();
	}

	@Configuration(proxyBeanMethods = false)
	static class Empty {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		private final List<String> audited = new CopyOnWriteArrayList<>();

		Shop(TypedValues values) {
			values.bind("shop", Limits.class);
		}

		@Bean
		static Store store() {
			return new Store();
		}

		@EventListener
		void on(AuditApplicationEvent event) {
			this.audited.add(event.getAuditEvent().getType());
		}

		@ClusterScheduled(name = "report", cron = "0 0 3 29 2 *")
		void report() {
		}

	}

	static final class Store implements RevocationStore {

		private final AtomicReference<RevocationList> list = new AtomicReference<>(RevocationList.NONE);

		private volatile boolean losesReplies;

		private volatile boolean isContended;

		private volatile boolean isDown;

		@Override
		public RevocationList read() throws IOException {
			if (this.isDown) {
				throw new IOException("Connection refused");
			}
			return this.list.get();
		}

		@Override
		public boolean replace(RevocationList expected, RevocationList next) throws IOException {
			boolean isReplaced = !this.isContended && this.list.compareAndSet(expected, next);
			if (this.losesReplies) {
				throw new IOException("Connection reset");
			}
			return isReplaced;
		}

	}

	record Limits(int limit) {
	}

}
