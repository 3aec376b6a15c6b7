package io.gossip.internal.security;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.KeyRing;
import io.gossip.internal.protocol.MemberRecord;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Nodes that exchange keys without sockets, in virtual time. */
class RingExchangeTests {

	private static final String CLUSTER = "orders";

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private static final long DAY = TimeUnit.DAYS.toNanos(1);

	private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

	private final List<Node> nodes = new ArrayList<>();

	private final Queue<Runnable> frames = new ArrayDeque<>();

	private long nowNanos;

	private int cut;

	/** A node with its ring. Frames between the two sides of a cut are lost. */
	private final class Node implements RingExchange.Wire {

		private final int number;

		private final KeyRing ring;

		private final RingExchange exchange;

		private int sent;

		Node(int number) {
			this.number = number;
			this.ring = new KeyRing(CLUSTER, new SplittableRandom(number), DAY, MINUTE);
			this.exchange = new RingExchange(this.ring, MINUTE, CLUSTER, id(number), () -> view(number),
					new SplittableRandom(-number), 0, this);
		}

		@Override
		public void send(Address to, byte[] frame) {
			this.sent++;
			Node receiver = RingExchangeTests.this.nodes.get(to.port() - 1);
			if (!isCut(this.number, receiver.number)) {
				RingExchangeTests.this.frames.add(
						() -> assertThat(receiver.exchange.onFrame(now(), address(this.number), frame, 0, frame.length))
							.isTrue());
			}
		}

		@Override
		public void onKeys(long at) {
			assertThat(this.ring.isEmpty()).isFalse();
		}

		ClusterKey encrypting() {
			ClusterKey key = this.ring.encrypting(now());
			assertThat(key).isNotNull();
			return key;
		}

		boolean canDecrypt(ClusterKey key) {
			return this.ring.keys().stream().anyMatch((own) -> own.id() == key.id());
		}

	}

	private long now() {
		return this.nowNanos;
	}

	private static NodeId id(int number) {
		return NodeId.ofName(CLUSTER, "node-" + number);
	}

	private static Address address(int number) {
		return Address.ofIpv4(0x0A000001, number + 1);
	}

	private boolean isCut(int one, int other) {
		return (one < this.cut) != (other < this.cut);
	}

	/** Returns the view of a node, in which the members behind the cut have failed. */
	private ClusterView view(int observer) {
		return ClusterView.of(this.nodes.stream()
			.map((node) -> new MemberStatus(
					new MemberRecord(id(node.number), 1, "node-" + node.number, address(node.number), new Zone(""),
							new TreeMap<>(), 1, 1, 1),
					isCut(observer, node.number) ? MemberState.FAILED : MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

	private void start(int count) {
		for (int i = 0; i < count; i++) {
			Node joiner = new Node(i);
			this.nodes.add(joiner);
			if (i > 0) {
				joiner.exchange.beforeFrame(this.nowNanos, address(0));
				carry();
			}
		}
	}

	private void carry() {
		while (!this.frames.isEmpty()) {
			this.frames.remove().run();
		}
	}

	/** Lets the time pass. Each node sends a datagram to each other one every second. */
	private int run(long durationNanos, long stepNanos) {
		int lost = 0;
		for (long end = this.nowNanos + durationNanos; this.nowNanos < end; this.nowNanos += stepNanos) {
			for (Node node : this.nodes) {
				node.exchange.onTimer(this.nowNanos, true);
				carry();
			}
			for (Node from : this.nodes) {
				for (Node to : this.nodes) {
					if (!isCut(from.number, to.number) && !to.canDecrypt(from.encrypting())) {
						lost++;
						to.exchange.onUnknownKey(this.nowNanos, address(from.number));
						carry();
					}
				}
			}
		}
		return lost;
	}

	@Test
	void theFirstNodeDrawsTheKeyAndJoinersGetIt() {
		start(10);
		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(node.ring.keys()).hasSize(1);
			assertThat(node.encrypting().id()).isEqualTo(this.nodes.get(0).encrypting().id());
		});
	}

	@Test
	void eachDayThereIsOneNewKeyAndNoDatagramIsLost() {
		start(50);
		List<Integer> used = new ArrayList<>();
		for (int day = 0; day < 6; day++) {
			assertThat(run(3 * MINUTE, 2 * SECOND)).isZero();
			used.add(this.nodes.get(0).encrypting().id());
			assertThat(this.nodes).extracting((node) -> node.encrypting().id()).containsOnly(used.get(day));
			assertThat(this.nodes).allSatisfy((node) -> assertThat(node.ring.keys()).hasSize(1));
			this.nowNanos += DAY;
		}
		assertThat(used).doesNotHaveDuplicates();
	}

	@Test
	void manyMembersWithLowerIdentitiesCannotPostponeARotation() {
		start(50);
		Node last = Collections.max(this.nodes, Comparator.comparing((node) -> id(node.number)));
		run(2 * MINUTE, 2 * SECOND);
		last.ring.compromise(this.nowNanos);
		run(MINUTE + 4 * SECOND, 2 * SECOND);
		assertThat(last.ring.keys()).hasSize(2);
	}

	@Test
	void theHalvesOfAHealedClusterLearnEachOthersKeys() {
		start(20);
		run(2 * MINUTE, 2 * SECOND);
		this.cut = 10;
		for (int day = 0; day < 5; day++) {
			this.nowNanos += DAY;
			assertThat(run(3 * MINUTE, 2 * SECOND)).isZero();
		}
		assertThat(this.nodes.get(0).canDecrypt(this.nodes.get(10).encrypting())).isFalse();
		this.cut = 0;
		run(SECOND, SECOND);
		run(2 * MINUTE, SECOND);
		assertThat(run(MINUTE, SECOND)).isZero();
		this.nowNanos += DAY;
		assertThat(run(3 * MINUTE, SECOND)).isZero();
		assertThat(this.nodes).extracting((node) -> node.encrypting().id())
			.containsOnly(this.nodes.get(0).encrypting().id());
	}

	@Test
	void aMemberIsAskedOnceASecondAndAStrangerOnceInTen() {
		start(2);
		Node node = this.nodes.get(0);
		this.nowNanos += DAY / 2;
		int before = node.sent;
		for (int i = 0; i < 100; i++, this.nowNanos += SECOND / 10) {
			node.exchange.onUnknownKey(this.nowNanos, address(1));
		}
		assertThat(node.sent - before).isEqualTo(10);
		this.nodes.remove(1);
		this.nowNanos += SECOND;
		this.nodes.add(new Node(1));
		before = node.sent;
		this.frames.clear();
		for (int i = 0; i < 200; i++, this.nowNanos += SECOND / 10) {
			node.exchange.onUnknownKey(this.nowNanos, Address.ofIpv4(0x0A000002, 1));
		}
		assertThat(node.sent - before).isEqualTo(2);
	}

}
