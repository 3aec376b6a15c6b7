package io.gossip.internal.runtime;

import java.util.List;
import java.util.SplittableRandom;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

class PublishedStateIT {

	@Test
	void aReaderOfTheNewViewDoesNotGetTheOldStatus() throws Exception {
		GossipEngine engine = new GossipEngine(new EngineSetup(GossipConfig.defaults(), new NodeId(1), 1, "n",
				Address.ofIpv4(0x7F000001, 1), new SplittableRandom(1), new MemberInterner(16), new NoEffects(),
				new Counters(), new PacketScratch(65536)));
		PublishedState state = new PublishedState();
		state.open(engine);
		ClusterView before = state.view();
		engine.join(0, List.of());
		Thread publisher = new Thread(() -> state.publish(engine));
		// While this thread has the lock, the status cannot change.
		synchronized (state) {
			publisher.start();
			eventually("the publisher waits", () -> publisher.getState() == Thread.State.BLOCKED);
			assertThat(state.view()).isSameAs(before);
		}
		publisher.join();
		assertThat(state.view()).isSameAs(engine.view());
	}

	private static final class NoEffects implements Effects {

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		}

		@Override
		public void emit(ClusterEvent event) {
		}

	}

}
