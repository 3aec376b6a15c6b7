package io.gossip.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three nodes on real sockets with an unreliable network between them. That loss causes
 * no failure within the tolerated pause is a claim about time, which the simulator tests.
 */
class LossyNetworkIT {

	private static final long ASKED_BYTES = 4_000_000;

	private static final String CLUSTER = "lossy";

	private static final int DATAGRAMS = 10;

	private final TestNodes nodes = new TestNodes();

	private final LossyRelay relay = new LossyRelay(this.nodes);

	private GossipNode first;

	private GossipNode second;

	private GossipNode third;

	private List<Queue<ClusterEvent>> events;

	private void startNodes(UnaryOperator<GossipConfig.Builder> change) {
		this.first = this.relay.start(CLUSTER, "first", change);
		this.second = this.relay.start(CLUSTER, "second", change, this.first);
		this.third = this.relay.start(CLUSTER, "third", change, this.first);
		this.events = List.of(TestNodes.eventsOf(this.first, ClusterEvent.class),
				TestNodes.eventsOf(this.second, ClusterEvent.class),
				TestNodes.eventsOf(this.third, ClusterEvent.class));
		eventually("one view", () -> isOneView(this.first, this.second, this.third));
	}

	@AfterEach
	void close() throws IOException {
		this.nodes.close();
		this.relay.close();
	}

	private void assertThatAllRecover() {
		assertThat(this.events)
			.allSatisfy((queue) -> assertThat(queue).noneMatch(MemberEvent.Failed.class::isInstance));
		eventually("nobody is suspected", () -> TestNodes.isHealthy(this.first, this.second, this.third));
	}

	private void assertThatAnUpdateSpreads(String value) {
		this.third.cluster().putMetadata("key", value);
		eventually("the others know the update", () -> isOneView(this.first, this.second, this.third)
				&& value.equals(TestNodes.statusOf(this.first, "third").member().metadata().get("key")));
	}

	@Test
	void updatesSpreadAndSuspicionsEndWhenOneDatagramInFiveIsLost() {
		startNodes(UnaryOperator.identity());
		this.relay.lose((from, to, random) -> random.nextDouble() < 0.2);
		assertThatAnUpdateSpreads("news");
		eventually("enough is lost", () -> this.relay.lost() >= DATAGRAMS);
		assertThatAllRecover();
	}

	@Test
	void updatesSpreadAndSuspicionsEndWhenOneNodeCannotReachOneOther() {
		startNodes(UnaryOperator.identity());
		this.relay.lose((from, to, random) -> from.equals("first") && to.equals("second"));
		eventually("enough is lost", () -> this.relay.lost() >= DATAGRAMS);
		assertThatAnUpdateSpreads("news");
		assertThatAllRecover();
	}

	/**
	 * Proves that the traffic goes through the relay. Otherwise the other tests could
	 * pass without any loss.
	 */
	@Test
	void aNodeWhoseTrafficIsAllLostIsDeclaredFailed() {
		startNodes((config) -> config.set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(1)));
		this.relay.lose((from, to, random) -> from.equals("third") || to.equals("third"));
		this.relay.haltConnections();
		eventually("both others declare it failed", () -> TestNodes.holds(this.first, "third", MemberState.FAILED)
				&& TestNodes.holds(this.second, "third", MemberState.FAILED));
		eventually("the others stay together", () -> TestNodes.holds(this.first, "second", MemberState.ALIVE));
	}

	@Test
	void aPeerThatNeverReadsAnswersDisturbsNobody() throws IOException {
		startNodes(UnaryOperator.identity());
		byte[] question = this.relay.firstBytesTo(this.first);
		assertThat(question).isNotEmpty();
		InetSocketAddress seed = new InetSocketAddress(InetAddress.getLoopbackAddress(), addressOf(this.first).port());
		try (SocketChannel stopped = SocketChannel.open(seed)) {
			stopped.configureBlocking(false);
			ByteBuffer bytes = ByteBuffer.wrap(question);
			AtomicLong asked = new AtomicLong();
			eventually("enough is asked", () -> asked.addAndGet(ask(stopped, bytes)) > ASKED_BYTES);
			assertThatAnUpdateSpreads("news");
			assertThatAllRecover();
		}
	}

	/**
	 * Sends questions without reading the answers. Returns the number of bytes that the
	 * node has taken.
	 */
	private static long ask(SocketChannel stopped, ByteBuffer question) {
		long taken = 0;
		try {
			for (int i = 0; i < 2000; i++) {
				int bytes = stopped.write(question);
				if (bytes <= 0) {
					break;
				}
				taken += bytes;
				if (!question.hasRemaining()) {
					question.rewind();
				}
			}
		}
		catch (IOException ex) {
			// The node has closed the connection, which it may do to a peer that asks so
			// much.
			return ASKED_BYTES + 1;
		}
		return taken;
	}

}
