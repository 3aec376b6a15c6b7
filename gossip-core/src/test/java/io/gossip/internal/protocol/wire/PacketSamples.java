package io.gossip.internal.protocol.wire;

import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;

/** Generates random messages and the handler calls that are expected for them. */
final class PacketSamples {

	static final int CLUSTER = 0x1234ABCD;

	private static final String LETTERS = "abcz09-._äöüßéλжש中文字🙂𝒳";

	private PacketSamples() {
	}

	/**
	 * Adds a generated message to a packet.
	 * @param expected receives the expected handler call if the message fits
	 * @return whether the message fits
	 */
	static boolean add(PacketEncoder packet, MessageType type, RandomGenerator random, List<String> expected) {
		int sequence = random.nextInt();
		long target = identity(random);
		return switch (type) {
			case PING -> note(packet.ping(sequence), expected, "ping " + sequence);
			case ACK -> note(packet.ack(sequence), expected, "ack " + sequence);
			case JOIN -> {
				boolean isReferred = random.nextBoolean();
				int members = number(random, WireLimits.MAX_VERSION);
				SnapshotShare share = share(random);
				yield note(packet.join(sequence, isReferred, members, share), expected,
						"join " + sequence + " " + isReferred + " " + members + " " + share);
			}
			case SALT -> note(packet.salt(sequence), expected, "salt " + sequence);
			case BUSY -> note(packet.busy(sequence), expected, "busy " + sequence);
			case NACK -> note(packet.nack(sequence, target), expected, "nack " + sequence + " " + target);
			case RELAYED_ACK ->
				note(packet.relayedAck(sequence, target), expected, "relayedAck " + sequence + " " + target);
			case PING_REQUEST -> {
				int budget = number(random, WireLimits.MAX_AGE_MILLIS);
				yield note(packet.pingRequest(sequence, target, budget), expected,
						"pingRequest " + sequence + " " + target + " " + budget);
			}
			case LIVENESS, ACCUSATION, PAUSE, CORRECTION -> addClaim(packet, type, target, random, expected);
			case RECORD -> addRecord(packet, member(random), random, expected);
			case RECORD_REQUEST -> note(packet.recordRequest(target), expected, "recordRequest " + target);
			case NOTICE -> {
				int content = number(random, WireLimits.MAX_VERSION);
				yield note(packet.notice(target, sequence, content), expected,
						"notice " + target + " " + sequence + " " + content);
			}
			case WITNESS_REQUEST -> note(packet.witnessRequest(target), expected, "witnessRequest " + target);
			case BROADCAST -> {
				Claim claim = Claim.generate(random);
				byte[] body = body(random, WireLimits.MAX_BROADCAST_BYTES);
				yield note(packet.broadcast(target, claim.startId, claim.incarnation, claim.age, body), expected,
						"broadcast " + target + " " + claim.startId + " " + claim.incarnation + " " + claim.age + " "
								+ Arrays.toString(body));
			}
			case DIRECT -> {
				byte[] body = body(random, 600);
				yield note(packet.direct(body), expected, "direct " + Arrays.toString(body));
			}
			case ZONE_UNREACHABLE -> note(packet.zoneUnreachable(target), expected, "zoneUnreachable " + target);
			case WITNESS -> {
				int ago = number(random, WireLimits.MAX_AGE_MILLIS);
				yield note(packet.witness(target, ago), expected, "witness " + target + " " + ago);
			}
			case SNAPSHOT -> addSnapshot(packet, sequence, random.nextBoolean(), share(random), expected);
			case DIGEST -> addDigest(packet, random, expected);
			case LEAVES -> addLeaves(packet, random, expected);
			case VERSIONS -> addVersions(packet, random, expected);
			case HASH_REQUEST -> note(packet.hashRequest(sequence), expected, "hashRequest " + sequence);
			case ECHO -> note((target < 0) ? packet.echoReply(sequence) : packet.echo(sequence), expected,
					"echo " + sequence + " " + (target < 0));
			case KEEPALIVE -> packet.keepalive();
			case CANNOT_CONNECT -> note(packet.cannotConnect(), expected, "CANNOT_CONNECT");
			case TUNNELED -> {
				packet.beginOther(type.code());
				yield packet.endOther();
			}
			case CALL_BACK, SEEN_AT -> {
				Address address = address(random);
				yield note((type == MessageType.CALL_BACK) ? packet.callBack(sequence, address)
						: packet.seenAt(sequence, address), expected, type + " " + sequence + " " + address);
			}
		};
	}

	private static boolean addClaim(PacketEncoder packet, MessageType type, long target, RandomGenerator random,
			List<String> expected) {
		Claim claim = Claim.generate(random);
		return switch (type) {
			case LIVENESS -> {
				yield note(packet.liveness(target, claim.state, claim.incarnation, claim.startId, claim.age,
						claim.accuser), expected, "liveness " + target + " " + claim.text());
			}
			case ACCUSATION -> {
				int silent = number(random, WireLimits.MAX_AGE_MILLIS);
				boolean hasCrashed = random.nextBoolean();
				yield note(
						packet.accusation(target, claim.incarnation, claim.startId, claim.age, claim.accuser, silent,
								hasCrashed),
						expected, "accusation " + target + " " + claim.incarnation + " " + claim.startId + " "
								+ claim.age + " " + claim.accuser + " " + silent + " " + hasCrashed);
			}
			case PAUSE -> {
				int number = number(random, WireLimits.MAX_VERSION);
				yield note(packet.pause(target, claim.incarnation, claim.startId, number, claim.age), expected, "pause "
						+ target + " " + claim.incarnation + " " + claim.startId + " " + number + " " + claim.age);
			}
			case CORRECTION -> {
				int content = number(random, WireLimits.MAX_VERSION);
				yield note(packet.correction(claim.state, claim.incarnation, claim.startId, content), expected,
						"correction " + claim.state + " " + claim.incarnation + " " + claim.startId + " " + content);
			}
			default -> throw new IllegalArgumentException(type.name());
		};
	}

	static boolean addRecord(PacketEncoder packet, Member member, RandomGenerator random, List<String> expected) {
		Claim any = Claim.generate(random);
		Claim claim = new Claim(any.state, any.incarnation, member.startId(), any.age, any.accuser);
		boolean fits = packet.record(member, claim.state, claim.incarnation, claim.age, claim.accuser);
		return note(fits, expected, "record " + member.id().value() + " " + claim.text() + " " + text(member));
	}

	private static byte[] body(RandomGenerator random, int maxBytes) {
		byte[] payload = new byte[random.nextInt(maxBytes - 16)];
		random.nextBytes(payload);
		return MessageBody.encode("topic-" + random.nextInt(100), payload);
	}

	private static SnapshotShare share(RandomGenerator random) {
		int count = random.nextInt(SnapshotShare.MAX_COUNT + 1);
		return new SnapshotShare((count == 0) ? 0 : random.nextInt(count), count);
	}

	private static boolean addSnapshot(PacketEncoder packet, int sequence, boolean last, SnapshotShare share,
			List<String> expected) {
		boolean fits = packet.snapshot(sequence, share);
		if (fits && last) {
			packet.markLast();
		}
		return note(fits, expected, "snapshot " + sequence + " " + last + " " + share);
	}

	private static boolean addDigest(PacketEncoder packet, RandomGenerator random, List<String> expected) {
		int level = random.nextInt(2);
		int prefix = (level == 0) ? 0 : random.nextInt(16);
		if (!packet.digest(level, prefix)) {
			return false;
		}
		StringBuilder hashes = new StringBuilder();
		for (int i = 0; i < WireLimits.DIGEST_WIDTH; i++) {
			int hash = random.nextInt();
			packet.hash(hash);
			hashes.append(hash).append(',');
		}
		return note(true, expected, "digest " + level + " " + prefix + " " + hashes);
	}

	private static boolean addLeaves(PacketEncoder packet, RandomGenerator random, List<String> expected) {
		int prefix = random.nextInt(16);
		int leaves = 1 + random.nextInt(0xFFFF);
		int count = random.nextInt(40);
		boolean pulls = random.nextBoolean();
		if (!packet.leaves(prefix, leaves, pulls, count)) {
			return false;
		}
		StringBuilder hashes = new StringBuilder();
		for (int i = 0; i < count; i++) {
			int hash = random.nextInt();
			packet.hash(hash);
			hashes.append(hash).append(',');
		}
		return note(true, expected, "leaves " + prefix + " " + leaves + " " + pulls + " hashes:" + hashes);
	}

	private static boolean addVersions(PacketEncoder packet, RandomGenerator random, List<String> expected) {
		Claim claim = Claim.generate(random);
		long subject = identity(random);
		int content = number(random, WireLimits.MAX_VERSION);

		return note(packet.versions(subject, claim.state, claim.incarnation, claim.startId, content), expected,
				"versions " + subject + " " + claim.state + " " + claim.incarnation + " " + claim.startId + " "
						+ content);
	}

	private static boolean note(boolean fits, List<String> expected, String line) {
		if (fits) {
			expected.add(line);
		}
		return fits;
	}

	/** Returns a member with random content. */
	static Member member(RandomGenerator random) {
		Address address = address(random);
		SortedMap<String, String> metadata = new TreeMap<>();
		for (int i = random.nextInt(5); i > 0; i--) {
			metadata.put(word(random, 1 + random.nextInt(8)), word(random, random.nextInt(20)));
		}
		return new MemberRecord(new NodeId(identity(random)), random.nextInt(), word(random, 1 + random.nextInt(16)),
				address, random.nextBoolean() ? Zone.NONE : new Zone(word(random, 1 + random.nextInt(8))), metadata,
				number(random, WireLimits.MAX_VERSION), 1, 1 + random.nextInt(255),
				random.nextBoolean() ? MemberRecord.USUAL_PAUSE_MILLIS
						: number(random, WireLimits.MAX_TOLERATED_PAUSE_MILLIS),
				random.ints(random.nextInt(WireLimits.MAX_PREDECESSORS + 1)).boxed().toList(), random.nextInt(3) - 1);
	}

	static String word(RandomGenerator random, int points) {
		int[] letters = LETTERS.codePoints().toArray();
		StringBuilder word = new StringBuilder();
		for (int i = 0; i < points; i++) {
			word.appendCodePoint(letters[random.nextInt(letters.length)]);
		}
		return word.toString();
	}

	/** Returns a random number. All lengths of a varint occur. */
	static int number(RandomGenerator random, int max) {
		return Math.min(random.nextInt() >>> (1 + random.nextInt(31)), max);
	}

	static long identity(RandomGenerator random) {
		long value = random.nextLong();
		return (value != 0) ? value : 1;
	}

	/** Returns all fields of a member as text. */
	static String text(Member any) {
		MemberRecord member = (MemberRecord) any;
		return member.id() + "|" + member.startId() + "|" + member.name() + "|" + member.address() + "|" + member.zone()
				+ "|" + member.metadata() + "|" + member.contentVersion() + "|" + member.minProtocol() + "|"
				+ member.maxProtocol() + "|" + member.toleratedPauseMillis() + "|" + member.predecessors();
	}

	/** Returns exactly the bytes of the packet. */
	static byte[] bytes(PacketEncoder packet) {
		return Arrays.copyOf(packet.buffer(), packet.length());
	}

	/** A random claim about a member's state. */
	private record Claim(MemberState state, int incarnation, int startId, int age, long accuser) {

		static Claim generate(RandomGenerator random) {
			MemberState state = MemberState.of(random.nextInt(4));
			boolean accused = state == MemberState.SUSPECT || state == MemberState.FAILED;
			return new Claim(state, number(random, WireLimits.MAX_VERSION), random.nextInt(),
					number(random, WireLimits.MAX_AGE_MILLIS), accused ? random.nextLong() : 0);
		}

		String text() {
			return this.state + " " + this.incarnation + " " + this.startId + " " + this.age + " " + this.accuser;
		}

	}

	private static Address address(RandomGenerator random) {
		return random.nextBoolean() ? Address.ofIpv4(random.nextInt() | 1, 1 + random.nextInt(65535))
				: new Address(random.nextLong(), random.nextLong() | 1, 1 + random.nextInt(65535));
	}

}
