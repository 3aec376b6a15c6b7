package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.PacketDecoder;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.Transcript;
import io.gossip.internal.protocol.wire.WireLimits;

/**
 * A member that the test controls. It sends what the test says and records what it
 * receives.
 */
final class TestPeer {

	private final EngineHarness harness;

	private final PacketEncoder encoder = new PacketEncoder(new PacketScratch(65536),
			PacketHeader.clusterIdOf(EngineHarness.CLUSTER));

	final Address address;

	final String name;

	final NodeId id;

	/** The packets that have arrived. */
	final List<EngineHarness.Packet> inbox = new ArrayList<>();

	boolean answersPings = true;

	/** Whether this peer answers as a witness that has not heard the suspect for long. */
	boolean testifies;

	int startId;

	int incarnation = 1;

	int contentVersion = 1;

	List<Integer> predecessors = List.of();

	Zone zone = Zone.NONE;

	SortedMap<String, String> metadata = new TreeMap<>();

	TestPeer(EngineHarness harness, String name, Address address, int startId) {
		this.harness = harness;
		this.name = name;
		this.id = NodeId.ofName(EngineHarness.CLUSTER, name);
		this.address = address;
		this.startId = startId;
	}

	Member member() {
		return new MemberRecord(this.id, this.startId, this.name, this.address, this.zone, this.metadata,
				this.contentVersion, 1, 1, MemberRecord.USUAL_PAUSE_MILLIS, this.predecessors, MemberRecord.NO_KEY);
	}

	/** Becomes a new instance that has taken over from the present one. */
	void restart() {
		this.predecessors = List.of(this.startId++);
		this.incarnation++;
		this.contentVersion++;
	}

	/** Returns the bytes of a packet to a node. */
	byte[] packet(long destination, Consumer<PacketEncoder> content) {
		this.encoder.start(65000, destination, this.id.value(), this.startId, this.incarnation);
		this.harness.nodes.values()
			.stream()
			.filter((node) -> node.id().value() == destination)
			.forEach((node) -> this.encoder.receiver(node.engine.self().startId()));
		content.accept(this.encoder);
		return Arrays.copyOf(this.encoder.buffer(), this.encoder.length());
	}

	/** Sends a datagram, which arrives at once. */
	void tell(Node node, Consumer<PacketEncoder> content) {
		deliver(node, packet(node.id().value(), content), false);
	}

	/** Sends a frame, which arrives at once. */
	void tellByConnection(Node node, Consumer<PacketEncoder> content) {
		deliver(node, packet(node.id().value(), content), true);
	}

	void deliver(Node node, byte[] bytes, boolean isFrame) {
		node.receive(new EngineHarness.Packet(this.address, node.address, isFrame, TrafficClass.PROBE, bytes,
				this.harness.now));
	}

	void receive(EngineHarness.Packet packet) {
		this.inbox.add(packet);
		for (String line : packet.lines()) {
			if (this.answersPings && line.startsWith("ping ")) {
				int sequence = Integer.parseInt(line.substring("ping ".length()));
				answer(packet, (answer) -> answer.ack(sequence));
			}
			else if (this.testifies && line.startsWith("witnessRequest ")) {
				long subject = Long.parseLong(line.substring("witnessRequest ".length()));
				answer(packet, (answer) -> answer.witness(subject, WireLimits.MAX_AGE_MILLIS));
			}
		}
	}

	private void answer(EngineHarness.Packet question, Consumer<PacketEncoder> content) {
		this.harness.send(new EngineHarness.Packet(this.address, question.from(), question.isFrame(),
				TrafficClass.PROBE, packet(0, content), this.harness.now));
	}

	/** Sends the record of this peer to a node, which adds the peer as a member. */
	void introduce(Node node) {
		tell(node, (packet) -> record(packet));
	}

	void record(PacketEncoder packet) {
		record(packet, 0);
	}

	/** Writes the record of a peer that started some time ago. */
	void record(PacketEncoder packet, int ageMillis) {
		packet.record(member(), MemberState.ALIVE, this.incarnation, ageMillis, ageMillis);
	}

	/** Sends a claim of this peer about another peer to a node. */
	void claim(Node node, TestPeer subject, MemberState state, int ofIncarnation, long accuser) {
		tell(node, (packet) -> packet.liveness(subject.id.value(), state, ofIncarnation, subject.startId, 0, accuser));
	}

	/** Accuses another peer of having been silent for its tolerated pause. */
	void accuse(Node node, TestPeer subject) {
		tell(node, (packet) -> packet.accusation(subject.id.value(), subject.incarnation, subject.startId, 0,
				this.id.value(), MemberRecord.USUAL_PAUSE_MILLIS, false));
	}

	/**
	 * Reports another peer as failed, a little later than it could have refuted. The peer
	 * is silent for its tolerated pause before that.
	 */
	void claimFailed(Node node, TestPeer subject) {
		boolean answered = subject.answersPings;
		subject.answersPings = false;
		this.harness.run(MemberRecord.USUAL_PAUSE_MILLIS * EngineHarness.MILLI);
		accuse(node, subject);
		this.harness.run(EngineHarness.SECOND / 4);
		claim(node, subject, MemberState.FAILED, subject.incarnation, 9);
		subject.answersPings = answered;
	}

	/** Returns the messages received since the last call, one line each. */
	List<String> hear() {
		this.harness.run(2 * this.harness.latency);
		List<String> lines = this.inbox.stream().flatMap((packet) -> packet.lines().stream()).toList();
		this.inbox.clear();
		return lines;
	}

	/** Returns the messages of one type received since the last call. */
	List<String> hear(String kind) {
		return hear().stream().filter((line) -> line.startsWith(kind + " ")).toList();
	}

	static List<String> read(byte[] bytes) {
		PacketDecoder decoder = new PacketDecoder();
		DropReason reason = decoder.open(bytes, 0, bytes.length);
		if (reason == null) {
			reason = decoder.validate();
		}
		if (reason != null) {
			throw new AssertionError("an engine sent an invalid packet: " + reason);
		}
		Transcript transcript = new Transcript();
		decoder.dispatch(transcript);
		return transcript.lines();
	}

}
