package io.gossip.internal.protocol.membership;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntPredicate;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * The records of all known members, this node included. They are stored in arrays of
 * primitives with a hash index. Each member has a slot, its position in the arrays, until
 * it is removed. Free slots are used again, the last freed slot first. A member takes
 * about 40 bytes. Memory is allocated only when the arrays must grow.
 *
 * <p>
 * A member is <em>live</em> if it is ALIVE or SUSPECT.
 *
 * <p>
 * Values that are read together are stored together. To compare a packet with a record, a
 * node reads one row of three words and one tag. These are two memory accesses instead of
 * seven. A scan over all live members reads only the tags.
 */
public final class MembershipTable {

	/** The number of slots in a chunk. Views copy only chunks that have changed. */
	public static final int CHUNK_SLOTS = 128;

	/** The result of {@link #slotOf} for an unknown member. */
	public static final int NO_SLOT = -1;

	/** An order for sets of addresses, which is the same in every JVM. */
	public static final Comparator<Address> BY_ADDRESS = Comparator.comparingLong(Address::high)
		.thenComparingLong(Address::low)
		.thenComparingInt(Address::port);

	/** The slot of this node, which is the first in its own table. */
	public static final int SELF = 0;

	/** The number of words in a row. */
	private static final int ROW = 3;

	private static final int IDENTITY = 0;

	private static final int VERSION = 1;

	private static final int TIMES = 2;

	private static final long LOW = 0xFFFFFFFFL;

	/** The number of bits that a tag has for the state. */
	private static final int STATE_BITS = 3;

	private static final int STATE_MASK = (1 << STATE_BITS) - 1;

	private static final int ZONE_SHIFT = STATE_BITS;

	/** In the tag of a free slot, this value replaces the state. */
	private static final int FREE = STATE_MASK;

	/**
	 * A new member is stored as if its last packet had arrived this long ago (one day).
	 * This marks members that have never sent anything to this node.
	 */
	private static final int NEVER_HEARD_MILLIS = (int) Duration.ofDays(1).toMillis();

	private final int[] counts = new int[MemberState.values().length];

	private final SilentAddresses silent = new SilentAddresses(this);

	private final ZoneIndex zoneIndex = new ZoneIndex();

	/** The number of live members in each zone. The index is the zone's number. */
	private int[] liveByZone = new int[8];

	/**
	 * A row of three words for each slot. The first is the identity, or zero if the slot
	 * is free. The second has the incarnation and the instance, or the next free slot
	 * plus one. The third has two times: of the last change of state, and of the last
	 * packet.
	 */
	private long[] rows;

	/**
	 * A tag for each slot: the number of the zone, and the state in the lowest bits.
	 */
	private short[] tags;

	private @Nullable Member[] members;

	/** A hash of each address, so that a search by address reads few records. */
	private byte[] addressHashes;

	/** The hash index of the identities. An entry is a slot plus one, or zero if free. */
	private int[] index;

	/**
	 * The first free slot plus one, or zero if there is none. The row of each free slot
	 * links to the next one.
	 */
	private int free;

	private int slots;

	private long viewHash;

	private long version;

	private long[] dirtyChunks = new long[1];

	/**
	 * Creates an empty table.
	 * @param capacity the expected number of members; the table grows if there are more
	 */
	public MembershipTable(int capacity) {
		int initial = Math.max(capacity, 8);
		this.rows = new long[ROW * initial];
		this.tags = new short[initial];
		this.members = new Member[initial];
		this.addressHashes = new byte[initial];
		this.index = new int[indexCapacity(initial)];
	}

	/**
	 * Makes room for an expected number of members, so that the arrays grow only once.
	 */
	public void reserve(int capacity) {
		if (capacity > this.tags.length) {
			grow(capacity);
		}
	}

	private static int indexCapacity(int members) {
		return Integer.highestOneBit(Math.max(members + members / 2, 8)) * 2;
	}

	/** Returns the slot of a member, or {@link #NO_SLOT} if it is unknown. */
	public int slotOf(long id) {
		int mask = this.index.length - 1;
		for (int place = home(id, mask); this.index[place] != 0; place = (place + 1) & mask) {
			int slot = this.index[place] - 1;
			if (id(slot) == id) {
				return slot;
			}
		}
		return NO_SLOT;
	}

	/**
	 * Adds a member. It must not be in the table yet.
	 * @param member the content of its record
	 * @param state its state
	 * @param incarnation the incarnation that the state belongs to
	 * @param nowMillis the current time, see {@link MemberTimes#millis}
	 * @return its slot
	 */
	public int add(Member member, MemberState state, int incarnation, int nowMillis) {
		long id = member.id().value();
		if (slotOf(id) != NO_SLOT) {
			throw new IllegalStateException("member " + member + " is already in the table");
		}
		int slot = takeSlot();
		this.rows[ROW * slot + IDENTITY] = id;
		this.rows[ROW * slot + VERSION] = pair(incarnation, member.startId());
		this.rows[ROW * slot + TIMES] = pair(nowMillis, nowMillis - NEVER_HEARD_MILLIS);
		this.members[slot] = member;
		this.addressHashes[slot] = hashOf(member.address());
		this.silent.onNewAddress(slot);
		setTag(slot, this.zoneIndex.acquire(member.zone()), state.ordinal());
		adjustLiveCount(slot, 1);
		insert(slot);
		this.counts[state.ordinal()]++;
		changed(slot, 0, viewPart(slot));
		return slot;
	}

	/**
	 * Sets the state of a member, with the incarnation that the state belongs to.
	 */
	public void setLiveness(int slot, MemberState state, int incarnation, int nowMillis) {
		if (state == MemberState.ALIVE && incarnation != incarnation(slot)) {
			this.silent.onRumorOfLife(slot);
		}
		long view = viewPart(slot);
		adjustLiveCount(slot, -1);
		this.counts[stateCode(slot)]--;
		this.counts[state.ordinal()]++;
		if (stateCode(slot) != state.ordinal() || incarnation(slot) != incarnation) {
			this.rows[ROW * slot + TIMES] = pair(nowMillis, heardMillis(slot));
		}
		this.rows[ROW * slot + VERSION] = pair(incarnation, startId(slot));
		setTag(slot, zone(slot), state.ordinal());
		adjustLiveCount(slot, 1);
		changed(slot, view, viewPart(slot));
	}

	/** Sets since when a member has its state. */
	void since(int slot, int millis) {
		this.rows[ROW * slot + TIMES] = pair(millis, heardMillis(slot));
	}

	/** Sets the content of a member's record. */
	public void setMember(int slot, Member member) {
		Address previous = member(slot).address();
		long view = viewPart(slot);
		adjustLiveCount(slot, -1);
		this.members[slot] = member;
		this.addressHashes[slot] = hashOf(member.address());
		this.rows[ROW * slot + VERSION] = pair(incarnation(slot), member.startId());
		if (!member.address().equals(previous)) {
			this.silent.onAddressGone(previous);
			this.silent.onNewAddress(slot);
		}
		int previousZone = zone(slot);
		setTag(slot, this.zoneIndex.acquire(member.zone()), stateCode(slot));
		adjustLiveCount(slot, 1);
		releaseZone(previousZone);
		changed(slot, view, viewPart(slot));
	}

	/** Removes a member. Its slot may be used again at once. */
	public void remove(int slot) {
		changed(slot, viewPart(slot), 0);
		adjustLiveCount(slot, -1);
		this.counts[stateCode(slot)]--;
		delete(slot);
		Address address = member(slot).address();
		this.members[slot] = null;
		int zone = zone(slot);
		setTag(slot, 0, FREE);
		this.rows[ROW * slot + IDENTITY] = 0;
		this.rows[ROW * slot + VERSION] = this.free;
		this.free = slot + 1;
		this.silent.onAddressGone(address);
		releaseZone(zone);
	}

	/**
	 * If a number becomes free at the limit, passes it on to a zone that has found no
	 * room.
	 */
	private void releaseZone(int number) {
		boolean wasFull = this.zoneIndex.isFull();
		this.zoneIndex.release(number);
		if (!wasFull || this.zoneIndex.isFull()) {
			return;
		}
		Zone waiting = null;
		for (int slot = 0; slot < this.slots; slot++) {
			Zone zone = (isUsed(slot) && zone(slot) == ZoneIndex.NONE) ? member(slot).zone() : Zone.NONE;
			if (!zone.equals(Zone.NONE) && (waiting == null || waiting.equals(zone))) {
				waiting = zone;
				adjustLiveCount(slot, -1);
				setTag(slot, this.zoneIndex.acquire(zone), stateCode(slot));
				adjustLiveCount(slot, 1);
			}
		}
	}

	/** Returns the number of slots that were ever used. All slots have lower numbers. */
	public int slots() {
		return this.slots;
	}

	/** Returns whether there is a member in a slot. */
	public boolean isUsed(int slot) {
		return slot < this.slots && stateCode(slot) != FREE;
	}

	/**
	 * Returns the first slot with a wanted member, or {@link #NO_SLOT}. The search begins
	 * at a given slot, and continues at slot 0 after the last one.
	 */
	public int findFrom(int start, IntPredicate isWanted) {
		for (int i = 0; i < this.slots; i++) {
			int slot = (start + i) % this.slots;
			if (isUsed(slot) && isWanted.test(slot)) {
				return slot;
			}
		}
		return NO_SLOT;
	}

	/** Returns the first slot with a wanted member at an address, or {@link #NO_SLOT}. */
	public int findAt(Address address, IntPredicate isWanted) {
		byte hash = hashOf(address);
		for (int slot = 0; slot < this.slots; slot++) {
			if (this.addressHashes[slot] == hash && isUsed(slot) && member(slot).address().equals(address)
					&& isWanted.test(slot)) {
				return slot;
			}
		}
		return NO_SLOT;
	}

	private static byte hashOf(Address address) {
		return (byte) ViewHash.mix(address.hashCode());
	}

	/** Returns the identity of the member in a slot. */
	public long id(int slot) {
		return this.rows[ROW * slot + IDENTITY];
	}

	/** Returns the content of the record in a slot. */
	public MemberRecord member(int slot) {
		MemberRecord member = (MemberRecord) this.members[slot];
		if (member == null) {
			throw new IllegalStateException("slot " + slot + " is free");
		}
		return member;
	}

	/** Returns the number of the zone of the member in a slot. */
	public int zone(int slot) {
		return this.tags[slot] >> ZONE_SHIFT;
	}

	/** Returns what is known about the members that have never answered this node. */
	public SilentAddresses silent() {
		return this.silent;
	}

	/** Returns the zones and their numbers. */
	public ZoneIndex zones() {
		return this.zoneIndex;
	}

	/** Returns the number of live members in a zone. */
	public int liveCount(int zone) {
		return (zone < this.liveByZone.length) ? this.liveByZone[zone] : 0;
	}

	/** Returns the state of the member in a slot. */
	public MemberState state(int slot) {
		return MemberState.of(stateCode(slot));
	}

	/** Returns whether the member in a slot is live. It returns false for a free slot. */
	public boolean isLive(int slot) {
		return slot < this.slots && stateCode(slot) <= MemberState.SUSPECT.ordinal();
	}

	/** Returns the incarnation of the member in a slot. */
	public int incarnation(int slot) {
		return (int) (this.rows[ROW * slot + VERSION] >> 32);
	}

	/** Returns the instance that the record in a slot is about. */
	public int startId(int slot) {
		return (int) this.rows[ROW * slot + VERSION];
	}

	/**
	 * Returns since when the member in a slot has its state, see
	 * {@link MemberTimes#millis}.
	 */
	public int sinceMillis(int slot) {
		return (int) (this.rows[ROW * slot + TIMES] >> 32);
	}

	/** Records that this node has received a packet from the member in a slot. */
	public void heard(int slot, int nowMillis) {
		this.rows[ROW * slot + TIMES] = pair(sinceMillis(slot), nowMillis);
	}

	/**
	 * Returns when this node last received a packet from the member in a slot, see
	 * {@link MemberTimes#millis}.
	 */
	public int heardMillis(int slot) {
		return (int) this.rows[ROW * slot + TIMES];
	}

	/**
	 * Returns whether this node has received no packet from the member in a slot for at
	 * least a day, or has never received one.
	 */
	public boolean isNeverHeard(int slot, int nowMillis) {
		return Integer.toUnsignedLong(nowMillis - heardMillis(slot)) >= NEVER_HEARD_MILLIS;
	}

	/** Returns the number of members in the given state. */
	public int count(MemberState state) {
		return this.counts[state.ordinal()];
	}

	/** Returns the number of live members. */
	public int liveCount() {
		return count(MemberState.ALIVE) + count(MemberState.SUSPECT);
	}

	/**
	 * Returns the number of all known members, including those that have failed or left.
	 */
	public int size() {
		return liveCount() + count(MemberState.FAILED) + count(MemberState.LEFT);
	}

	/**
	 * Returns the hash over all live members. It depends on their identities, instances
	 * and content.
	 */
	public long viewHash() {
		return this.viewHash;
	}

	/**
	 * Returns a number that grows with every change of the table or the unreachable
	 * zones.
	 */
	public long version() {
		return this.version;
	}

	/**
	 * Returns whether a chunk of slots has changed since the last call for this chunk.
	 * @param chunk the number of the chunk, which starts at slot {@code chunk *
	 * CHUNK_SLOTS}
	 */
	public boolean takeDirtyChunk(int chunk) {
		int word = chunk >>> 6;
		if (word >= this.dirtyChunks.length || (this.dirtyChunks[word] & (1L << chunk)) == 0) {
			return false;
		}
		this.dirtyChunks[word] &= ~(1L << chunk);
		return true;
	}

	/** Raises the version, because something else that views show has changed. */
	public void touch() {
		this.version++;
	}

	private static long pair(int high, int low) {
		return ((long) high << 32) | (low & LOW);
	}

	private int stateCode(int slot) {
		return this.tags[slot] & STATE_MASK;
	}

	private void setTag(int slot, int zone, int stateCode) {

		this.tags[slot] = (short) (zone << ZONE_SHIFT | stateCode);
	}

	private void adjustLiveCount(int slot, int difference) {
		if (stateCode(slot) <= MemberState.SUSPECT.ordinal()) {
			int zone = zone(slot);
			if (zone >= this.liveByZone.length) {
				this.liveByZone = Arrays.copyOf(this.liveByZone, ZoneIndex.MAX_ZONES + 1);
			}
			this.liveByZone[zone] += difference;
		}
	}

	private long viewPart(int slot) {
		return isLive(slot) ? ViewHash.part(member(slot)) : 0;
	}

	private void changed(int slot, long viewBefore, long viewAfter) {
		this.viewHash ^= viewBefore ^ viewAfter;
		this.version++;
		int chunk = slot / CHUNK_SLOTS;
		int word = chunk >>> 6;
		if (word >= this.dirtyChunks.length) {
			this.dirtyChunks = Arrays.copyOf(this.dirtyChunks, word + 1);
		}
		this.dirtyChunks[word] |= 1L << chunk;
	}

	private int takeSlot() {
		if (this.free != 0) {
			int slot = this.free - 1;
			this.free = (int) this.rows[ROW * slot + VERSION];
			return slot;
		}
		if (this.slots == this.tags.length) {
			grow(this.slots + this.slots / 2);
		}
		return this.slots++;
	}

	private void grow(int capacity) {
		this.rows = Arrays.copyOf(this.rows, ROW * capacity);
		this.tags = Arrays.copyOf(this.tags, capacity);
		this.members = Arrays.copyOf(this.members, capacity);
		this.addressHashes = Arrays.copyOf(this.addressHashes, capacity);
		int wanted = indexCapacity(capacity);
		if (wanted > this.index.length) {
			this.index = new int[wanted];
			for (int slot = 0; slot < this.slots; slot++) {
				if (isUsed(slot)) {
					insert(slot);
				}
			}
		}
	}

	private static int home(long id, int mask) {
		return (int) ViewHash.mix(id) & mask;
	}

	private void insert(int slot) {
		int mask = this.index.length - 1;
		int place = home(id(slot), mask);
		while (this.index[place] != 0) {
			place = (place + 1) & mask;
		}
		this.index[place] = slot + 1;
	}

	private void delete(int slot) {
		int mask = this.index.length - 1;
		int hole = home(id(slot), mask);
		while (this.index[hole] != slot + 1) {
			hole = (hole + 1) & mask;
		}
		// Move later entries into the gap, so that no search ends there.
		for (int place = (hole + 1) & mask; this.index[place] != 0; place = (place + 1) & mask) {
			int home = home(id(this.index[place] - 1), mask);
			if (((place - home) & mask) >= ((place - hole) & mask)) {
				this.index[hole] = this.index[place];
				hole = place;
			}
		}
		this.index[hole] = 0;
	}

}
