package io.gossip.simulator;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.membership.ZoneIndex;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.world.Node;

/**
 * A member that sends false information. Its engine is an honest one, so it answers pings
 * and stays a member. In addition, this class sends a seeded sequence of hostile packets,
 * more than a hundred per second. The packets may claim anything about any member. Their
 * sender is the member itself, except in joins, or a random other member if this node
 * impersonates others. Only a shared key stops outsiders who do that.
 */
final class HostileNode {

	/** The topic and the key that it attacks. */
	static final String TOPIC = "prices";

	static final String KEY = "mode";

	static final long MAX_TIMESTAMP = 253_402_300_799_000_000L;

	private static final long[] NUMBERS = { 0, 1, 2, 1000, -1, Long.MAX_VALUE, Long.MIN_VALUE };

	/** Hostile datagrams per tick. */
	private static final int PER_TICK = 3;

	private static final Duration TICK = Duration.ofMillis(20);

	/** The repertoire of a member that is given none. */
	private static final Lie[] LIES = Lie.values();

	private static final int[] AHEAD = { 0, 1, 2, 100, 1_000, 100_000 };

	private final SimulatedCluster world;

	private final Node node;

	private final List<Lie> repertoire;

	private final SeededRandom random;

	private final PacketEncoder packet;

	private final int maxFrameSize;

	private final boolean impersonates;

	private boolean active;

	private long fakes;

	private long packets;

	HostileNode(SimulatedCluster world, Node node, List<Lie> repertoire) {
		this(world, node, repertoire, false);
	}

	/**
	 * Creates a hostile node.
	 * @param impersonates whether its packets name other members as their senders
	 */
	HostileNode(SimulatedCluster world, Node node, List<Lie> repertoire, boolean impersonates) {
		this.world = world;
		this.impersonates = impersonates;
		this.node = node;
		this.repertoire = repertoire.isEmpty() ? List.of(LIES) : repertoire;
		this.random = world.world().randomStream(666);
		this.maxFrameSize = world.config().get(AdvancedSettings.MAX_FRAME_SIZE);
		this.packet = new PacketEncoder(new PacketScratch(this.maxFrameSize),
				clusterId(world.config().get(Settings.CLUSTER)));
	}

	private static int clusterId(String cluster) {
		java.util.zip.CRC32C crc = new java.util.zip.CRC32C();
		crc.update(cluster.getBytes(StandardCharsets.UTF_8));
		return (int) crc.getValue();
	}

	/** Returns the number of fake members that it has announced. */
	long fakes() {
		return this.fakes;
	}

	/** Returns the number of hostile packets that it has sent. */
	long packets() {
		return this.packets;
	}

	void begin() {
		this.active = true;
		tick();
	}

	/** Stops the hostile packets, but not the process. */
	void fallSilent() {
		this.active = false;
	}

	/** Stops the process and its hostile packets. */
	void stop() {
		this.active = false;
		this.node.crash();
	}

	private void tick() {
		if (!this.active || !this.node.isRunning()) {
			return;
		}
		for (int i = 0; i < PER_TICK; i++) {
			// Half of the packets announce fake members.
			boolean tellsFakes = this.repertoire.contains(Lie.FAKE_MEMBERS) && this.random.nextInt(2) == 0;
			tell(other(),
					tellsFakes ? Lie.FAKE_MEMBERS : this.repertoire.get(this.random.nextInt(this.repertoire.size())));
		}
		this.world.after(TICK, this::tick);
	}

	private Node other() {
		int index = this.random.nextInt(this.world.nodes().size() - 1);
		return this.world.node((index < this.node.index()) ? index : index + 1);
	}

	private Node otherThan(Node victim) {
		Node speaker = victim;
		while (speaker == victim) {
			speaker = other();
		}
		return speaker;
	}

	private void tell(Node victim, Lie lie) {
		boolean isFrame = lie == Lie.SNAPSHOTS || lie == Lie.JOINS;
		Node speaker = this.impersonates ? otherThan(victim) : this.node;
		Member self = speaker.engine().self();
		long sender = (lie == Lie.JOINS) ? this.random.nextLong() | 1 : self.id().value();
		this.packet.start(isFrame ? 16 * 1024 : this.world.config().get(AdvancedSettings.MAX_DATAGRAM_SIZE),
				victim.id().value(), sender, self.startId(), speaker.engine().incarnation());
		if (this.random.nextInt(4) == 0) {
			this.packet.viewHash(this.random.nextLong());
		}
		if (lie == Lie.HEARSAY_OF_DEATH || lie == Lie.COMPARISONS
				|| (lie == Lie.FAKE_MEMBERS && this.random.nextInt(2) == 0)) {
			this.packet.markSecondHand();
		}
		fill(lie, victim, sender);
		if (this.packet.messages() == 0) {
			return;
		}
		this.packets++;
		if (isFrame) {
			this.world.world().sendFrame(this.node, victim.address(), this.packet.buffer(), 0, this.packet.length());
		}
		else {
			this.world.world().sendDatagram(this.node, victim.address(), this.packet.buffer(), 0, this.packet.length());
		}
	}

	private void fill(Lie lie, Node victim, long sender) {
		switch (lie) {
			case FAKE_MEMBERS -> repeat(() -> record(fake(), MemberState.ALIVE));
			case ACCUSATIONS -> claims((about) -> this.packet.liveness(about.id().value(), MemberState.SUSPECT,
					incarnation(about), about.startId(), age(), accuser()));
			case CRASHES -> claims((about) -> this.packet.accusation(about.id().value(), incarnation(about),
					about.startId(), age(), accuser(), age(), true));
			case DEATHS, HEARSAY_OF_DEATH -> claims((about) -> this.packet.liveness(about.id().value(),
					MemberState.FAILED, incarnation(about), about.startId(), age(), accuser()));
			case DEPARTURES -> claims((about) -> this.packet.liveness(about.id().value(), MemberState.LEFT,
					incarnation(about), about.startId(), age(), 0));
			case ZONE_CUTS -> {
				for (int zone = 0; zone < this.world.settings().zones(); zone++) {
					ZoneIndex index = new ZoneIndex();
					int number = index.acquire(this.world.world().zone(zone));
					if (number != ZoneIndex.NONE) {
						this.packet.zoneUnreachable(index.hash(number));
					}
				}
			}
			case FUTURE ->
				record(forged(selfOf(victim), selfOf(victim).address()), MemberState.of(this.random.nextInt(4)));
			case FORGED_CONTENT ->
				claims((about) -> record(forged(about, this.random.nextBoolean() ? about.address() : address()),
						MemberState.ALIVE));
			case COMPARISONS -> compare();
			case SNAPSHOTS -> {
				this.packet.snapshot(this.random.nextInt(), share());
				repeat(() -> record(fake(), MemberState.ALIVE));
			}
			case JOINS -> {
				this.packet.join(this.random.nextInt(), this.random.nextInt(2) == 0, this.random.nextInt(300), share());
				record(fake(sender, address()), MemberState.ALIVE);
			}
			case BROADCASTS -> repeat(
					() -> this.packet.broadcast((this.random.nextInt(3) == 0) ? sender : selfOf(other()).id().value(),
							this.random.nextInt(), this.random.nextInt() >>> (1 + this.random.nextInt(30)), age(),
							MessageBody.encode("lies", new byte[this.random.nextInt(400)])));
			case FAR_VERSIONS -> forger(victim).record(MemberState.of(this.random.nextInt(4)), version(1), version(1));
			case VALUES -> forger(victim).value(KEY, this.random.nextBoolean() ? "forged" : null,
					MAX_TIMESTAMP >> this.random.nextInt(10));
			case TOPICS -> {
				forger(victim).envelope(TOPIC, this.random.nextInt(3), number(), number());
				forger(victim).replay(TOPIC, number());
			}
			case PAUSES -> claims((about) -> this.packet.pause(about.id().value(), incarnation(about), about.startId(),
					this.random.nextInt(1_000_000), age()));
			case CORRECTIONS -> this.packet.correction(MemberState.of(this.random.nextInt(4)),
					incarnation(selfOf(victim)), selfOf(victim).startId(), version(1));
			case WITNESSES -> claims((about) -> this.packet.witness(about.id().value(), age()));
			case QUESTIONS -> claims(this::ask);
		}
	}

	private Forger forger(Node victim) {
		return new Forger(this.world, this.node, victim);
	}

	private long number() {
		return NUMBERS[this.random.nextInt(NUMBERS.length)];
	}

	private void compare() {
		if (this.random.nextInt(2) == 0) {
			int level = this.random.nextInt(2);
			if (this.packet.digest(level, (level == 0) ? 0 : this.random.nextInt(16))) {
				for (int i = 0; i < 16; i++) {
					this.packet.hash(this.random.nextInt());
				}
			}
		}
		else if (this.random.nextInt(2) == 0) {
			int hashes = this.random.nextInt(1 + Math.min(this.packet.maxLeavesHashes(), 400));
			this.packet.leaves(this.random.nextInt(16), 1 + this.random.nextInt(0xFFFF), this.random.nextBoolean(),
					hashes);
			for (int i = 0; i < hashes; i++) {
				this.packet.hash(this.random.nextInt());
			}
		}
		else {
			repeat(() -> this.packet.versions(this.random.nextLong() | 1, MemberState.ALIVE, version(1),
					this.random.nextInt(), version(1)));
			repeat(() -> this.packet.hashRequest(this.random.nextInt()));
		}
	}

	private boolean ask(Member about) {
		long subject = about.id().value();
		return switch (this.random.nextInt(4)) {
			case 0 -> this.packet.recordRequest(subject);
			case 1 -> this.packet.pingRequest(this.random.nextInt(), subject, age());
			case 2 -> this.packet.witnessRequest(subject);
			default -> this.packet.notice(subject, about.startId(), version(1));
		};
	}

	private void claims(Claim claim) {
		List<Member> members = new ArrayList<>();
		for (MemberStatus status : this.node.view().all()) {
			if (!status.member().id().equals(this.node.id())) {
				members.add(status.member());
			}
		}
		// An impersonator may have emptied its own view.
		repeat(() -> claim.add(members.isEmpty() ? selfOf(other()) : members.get(this.random.nextInt(members.size()))));
	}

	/** Adds messages until the packet is full. */
	private void repeat(Message message) {
		for (int i = 0; i < 200 && message.add(); i++) {
			// The message returns false when the packet is full.
		}
	}

	private boolean record(Member member, MemberState state) {
		boolean isFake = member.name().startsWith("fake");
		boolean fits = this.packet.record(member, state, isFake ? 1 : incarnation(member), age(), accuser());
		this.fakes += (fits && isFake) ? 1 : 0;
		return fits;
	}

	private Member selfOf(Node victim) {
		return victim.engine().self();
	}

	private Member fake() {
		return fake(this.random.nextLong() | 1, address());
	}

	private Member fake(long id, Address address) {
		Zone zone = (this.random.nextInt(3) == 0) ? new Zone("fake-" + this.random.nextInt(1000))
				: this.world.world().zone(this.random.nextInt(this.world.settings().zones()));
		return new MemberRecord(new NodeId(id), this.random.nextInt(), "fake-" + Long.toHexString(id), address, zone,
				new TreeMap<>(), 1, 1, 1);
	}

	private Member forged(Member member, Address address) {
		SortedMap<String, String> metadata = new TreeMap<>(member.metadata());
		metadata.put("forged", Long.toHexString(this.random.nextLong()));
		return new MemberRecord(member.id(), member.startId(), member.name(), address, member.zone(), metadata,
				version(member.contentVersion()), 1, 1);
	}

	/** Returns an unused address, that of another node, or its own. */
	private Address address() {
		return switch (this.random.nextInt(4)) {
			case 0 -> other().address();
			case 1 -> this.node.address();
			default -> Address.ofIpv4(10 << 24 | 200 << 16 | this.random.nextInt(65536), 7946);
		};
	}

	private long accuser() {
		return switch (this.random.nextInt(3)) {
			case 0 -> this.node.id().value();
			case 1 -> other().id().value();
			default -> this.random.nextLong() | 1;
		};
	}

	private int incarnation(Member member) {
		return version(this.node.view().find(member.id()).map((status) -> (int) status.incarnation()).orElse(1));
	}

	/** Returns the held version, a higher one, or one near the end of the range. */
	private int version(int held) {
		if (this.random.nextInt(8) == 0) {
			return WireLimits.MAX_VERSION - this.random.nextInt(4);
		}
		return (int) Math.min((long) held + AHEAD[this.random.nextInt(AHEAD.length)], WireLimits.MAX_VERSION);
	}

	private int age() {
		return (this.random.nextInt(4) == 0) ? this.random.nextInt(WireLimits.MAX_AGE_MILLIS)
				: this.random.nextInt(2_000);
	}

	/** Adds a message about a member to the packet, if it fits. */
	private interface Claim {

		boolean add(Member about);

	}

	/** Adds a message to the packet, if it fits. */
	private interface Message {

		boolean add();

	}

	private SnapshotShare share() {
		int count = this.random.nextInt(SnapshotShare.MAX_COUNT + 1);
		return new SnapshotShare((count == 0) ? 0 : this.random.nextInt(count), count);
	}

}
