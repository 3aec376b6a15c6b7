package io.gossip.internal.topics;

import java.util.ArrayList;
import java.util.List;

import io.gossip.MessagesMissed;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.support.Scheduler;
import io.gossip.testing.Events;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The limits of the queue in which messages wait for slow listeners. */
class TopicChannelTests {

	private static final MessagesMissed LOST = new MessagesMissed("prices", MessagesMissed.Cause.LOST, null);

	private final VirtualTime time = new VirtualTime();

	private final List<Object> heard = new ArrayList<>();

	private TopicChannel channel(int queueMax) {
		Scheduler scheduler = this.time.newScheduler();
		TopicChannel channel = new TopicChannel("prices", scheduler, new Callbacks(scheduler), null, queueMax, false);
		channel.subscribe((event) -> this.heard.add((event instanceof GossipMessage message) ? message.size() : event));
		return channel;
	}

	private static GossipMessage message(int bytes) {
		return new GossipMessage(Events.member(1), "prices", new byte[bytes], GossipMessage.Kind.DIRECT);
	}

	@Test
	void aFullQueueDropsNewMessagesAndReportsThemOnce() {
		TopicChannel channel = channel(16);
		for (int i = 0; i < 100; i++) {
			assertThat(channel.onMessage(message(i))).isEqualTo(i < 16);
		}
		this.time.runDue();
		assertThat(this.heard).hasSize(17).startsWith(0).endsWith(15, LOST);
	}

	@Test
	void theBytesThatWaitForASlowListenerAreLimited() {
		TopicChannel channel = channel(1000);
		for (int i = 0; i < 16; i++) {
			assertThat(channel.onMessage(message(1 << 20))).isTrue();
		}
		assertThat(channel.onMessage(message(1))).isFalse();
		assertThat(channel.onMessage(message(0))).isTrue();
		this.time.runDue();
		assertThat(this.heard).hasSize(18).endsWith(1 << 20, LOST, 0);
		assertThat(channel.onMessage(message(1 << 20))).as("there is room again").isTrue();
	}

}
