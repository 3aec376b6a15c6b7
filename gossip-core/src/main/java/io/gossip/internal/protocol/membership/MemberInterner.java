package io.gossip.internal.protocol.membership;

import io.gossip.Member;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.RecordCursor;
import org.jspecify.annotations.Nullable;

/**
 * A cache that lets several nodes in one thread share equal {@link Member} objects, for
 * example in a simulation. The identity of a member decides its position in the cache.
 * Each position holds only the last member that was stored there, which limits the
 * memory.
 */
public final class MemberInterner {

	private final @Nullable Member[] cache;

	/**
	 * Creates an empty cache.
	 * @param capacity the maximum number of members; it is rounded up to a power of two
	 */
	public MemberInterner(int capacity) {
		this.cache = new Member[Integer.highestOneBit(Math.max(capacity, 2) * 2 - 1)];
	}

	/** Returns the member in a record, which is decoded only if it is not cached. */
	public Member decode(RecordCursor record) {
		Member found = this.cache[place(record.subject())];
		return (found != null && record.isCopyOf(found)) ? found : intern(record.decodeMember());
	}

	/**
	 * Returns the cached member that equals the given one. If there is none, the given
	 * member is cached and returned.
	 */
	public Member intern(Member member) {
		int place = place(member.id().value());
		Member found = this.cache[place];
		if (found != null && MemberRecord.isIdentical(found, member)) {
			return found;
		}
		this.cache[place] = member;
		return member;
	}

	private int place(long id) {
		return (int) ViewHash.mix(id) & (this.cache.length - 1);
	}

}
