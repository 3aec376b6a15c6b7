package io.gossip.boot;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.internal.runtime.LocalGossipCluster;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how the result of a {@link ReadinessCheck} is published. */
class ReadinessCheckIT {

	private final GossipCluster cluster = new LocalGossipCluster(GossipConfig.defaults());

	@Test
	void aCheckThatFailsThrowsOrHangsMakesTheInstanceUnreadyUntilItSucceeds() {
		CountDownLatch hanging = new CountDownLatch(1);
		AtomicReference<ReadinessCheck> check = new AtomicReference<>(() -> true);
		StaticListableBeanFactory beans = new StaticListableBeanFactory();
		beans.addBean("cluster", this.cluster);
		beans.addBean("check", (ReadinessCheck) () -> check.get().isReady());
		Readiness readiness = new Readiness(beans.getBeanProvider(GossipCluster.class),
				beans.getBeanProvider(ReadinessCheck.class), false, Duration.ofMillis(50));
		this.cluster.updateMetadata(readiness::contribute);
		assertThat(isReady()).as("before the application is ready").isFalse();
		readiness.onApplicationEvent(new AvailabilityChangeEvent<>(this, ReadinessState.ACCEPTING_TRAFFIC));
		TestNode.await("ready", this::isReady);
		check.set(() -> false);
		TestNode.await("unready", () -> !isReady());
		check.set(() -> true);
		TestNode.await("ready", this::isReady);
		check.set(() -> {
			throw new IllegalStateException("no database");
		});
		TestNode.await("unready", () -> !isReady());
		check.set(() -> true);
		TestNode.await("ready", this::isReady);
		check.set(() -> {
			try {
				hanging.await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			return true;
		});
		TestNode.await("unready", () -> !isReady());
		hanging.countDown();
		TestNode.await("ready", this::isReady);
		readiness.destroy();
	}

	private boolean isReady() {
		return !this.cluster.metadata().containsKey("service.ready");
	}

}
