package io.gossip.boot.revocation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.net.ssl.SSLContext;

import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.NodePhase;
import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.gossip.testing.TestAuthority;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** The revocations are in force before the node starts, whichever bean starts it. */
class RevocationsFirstIT {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(GossipAutoConfiguration.class, GossipRevocationAutoConfiguration.class))
		.withPropertyValues(TestNode.properties())
		.withPropertyValues("gossip.node.name=orders");

	@ParameterizedTest
	@ValueSource(classes = { FlagReader.class, Impatient.class })
	void theStoreIsReadBeforeAConstructorStartsTheNodeAndAgainAfterAStop(Class<?> starter) {
		this.runner.withBean(starter).withBean(Store.class).run((context) -> {
			List<NodePhase> phases = context.getBean(Store.class).phases;
			assertThat(phases).startsWith(NodePhase.STOPPED);
			context.stop();
			phases.clear();
			context.getBean(GossipLifecycle.class).rejoin();
			assertThat(phases).startsWith(NodePhase.STOPPED);
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { DependentStore.class, FlagReadingStore.class })
	void aStoreThatNeedsTheRunningClusterFailsTheStart(Class<?> store) {
		for (ApplicationContextRunner order : List.of(this.runner.withBean(store).withBean(FlagReader.class),
				this.runner.withBean(FlagReader.class).withBean(store))) {
			order.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("The revocation store needs the running cluster"));
		}
	}

	@Test
	void aBeanCanRevokeWhileItIsDestroyed() {
		AtomicBoolean hasRevoked = new AtomicBoolean();
		this.runner.withBean(Store.class)
			.withBean(AtomicBoolean.class, () -> hasRevoked)
			.withBean(LastDecision.class)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(hasRevoked).isTrue();
	}

	@Tag("slow")
	@Test
	void withCertificatesTheNodeWaitsForASlowStore() throws Exception {
		SSLContext certificate = new TestAuthority("own").issue("orders");
		Store store = new Store() {
			@Override
			public RevocationList read() {
				return CompletableFuture
					.supplyAsync(super::read, CompletableFuture.delayedExecutor(4, TimeUnit.SECONDS))
					.join();
			}
		};
		this.runner.withBean(FlagReader.class)
			.withBean(Store.class, () -> store)
			.withBean(GossipConfigCustomizer.class, () -> (config) -> config.sslContext(() -> certificate))
			.run((context) -> assertThat(store.phases).startsWith(NodePhase.STOPPED));
	}

	record LastDecision(Revocations revocations, AtomicBoolean hasRevoked) implements DisposableBean {

		@Override
		public void destroy() {
			this.revocations.revoke("orders", "retired");
			this.hasRevoked.set(true);
		}

	}

	static class Impatient {

		Impatient(GossipNode node) {
			node.start();
		}

	}

	static class FlagReader {

		FlagReader(ClusterValues values) {
			values.get("flag");
		}

	}

	/** Injects the cluster, but does not need it to run. */
	static class Store implements RevocationStore {

		final List<NodePhase> phases = new CopyOnWriteArrayList<>();

		@Autowired
		GossipCluster cluster;

		@Autowired
		GossipNode node;

		@Override
		public RevocationList read() {
			this.phases.add(this.node.phase());
			return RevocationList.NONE;
		}

		@Override
		public boolean replace(RevocationList expected, RevocationList next) {
			return true;
		}

	}

	static class DependentStore extends Store {

		DependentStore(FlagReader settings) {
		}

	}

	static class FlagReadingStore extends Store {

		@Override
		public RevocationList read() {
			this.cluster.values().get("url");
			return super.read();
		}

	}

}
