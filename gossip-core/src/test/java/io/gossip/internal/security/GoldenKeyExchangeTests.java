package io.gossip.internal.security;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.internal.crypto.KeyRing;
import io.gossip.internal.protocol.membership.TestMembers;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The frames in which nodes with certificates exchange their keys.
 * {@code GoldenEncryptionTests} has the bytes of encrypted datagrams and connections.
 */
class GoldenKeyExchangeTests implements RingExchange.Wire {

	private static final Address PEER = Address.ofIpv4(0x0A000007, 7946);

	private static final long DAY = TimeUnit.DAYS.toNanos(1);

	private final List<byte[]> sent = new ArrayList<>();

	@Override
	public void send(Address to, byte[] frame) {
		this.sent.add(frame);
	}

	@Override
	public void onKeys(long nowNanos) {
	}

	private RingExchange node(long id, boolean hasKey) {
		RandomGenerator constant = () -> id * 0x0101010101010101L;
		KeyRing ring = new KeyRing("orders", constant, DAY, TimeUnit.MINUTES.toNanos(1));
		if (hasKey) {
			ring.draw(0);
		}
		ClusterView view = ClusterView.of(new MemberStatus(TestMembers.member(id), MemberState.ALIVE, 1));
		return new RingExchange(ring, TimeUnit.MINUTES.toNanos(1), "orders", new NodeId(id), () -> view,
				new SplittableRandom(1), 0, this);
	}

	private byte[] answerOf(RingExchange node, byte[] frame) {
		int before = this.sent.size();
		assertThat(node.onFrame(TimeUnit.SECONDS.toNanos(5), PEER, frame, 0, frame.length)).isTrue();
		return this.sent.get(before);
	}

	@Test
	void everyKindOfFrameKeepsItsBytes() {
		RingExchange asker = node(2, true);
		node(1, false).beforeFrame(0, PEER);
		asker.onUnknownKey(0, PEER);
		byte[] answer = answerOf(node(3, true), this.sent.get(1));
		new Golden().add("first-question", this.sent.get(0))
			.add("question", this.sent.get(1))
			.add("answer", answer)
			.add("reply", answerOf(asker, answer))
			.assertMatches("key-exchange-v1");
	}

}
