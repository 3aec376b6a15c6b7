package io.gossip.internal.protocol.wire;

/**
 * One share of the member table. The table is split by member identity into shares of
 * about the same size. All members split it in the same way, so that a joiner can get
 * each share from another member.
 *
 * @param index the number of this share, from 0
 * @param count the number of shares, or 0 if the member that receives the request may
 * choose
 */
public record SnapshotShare(int index, int count) {

	/** The maximum number of shares. */
	public static final int MAX_COUNT = 64;

	/**
	 * Lets the member that receives the request choose: it sends the whole table or one
	 * of several shares.
	 */
	public static final SnapshotShare ANY = new SnapshotShare(0, 0);

	/** The whole table. */
	public static final SnapshotShare WHOLE = new SnapshotShare(0, 1);

	/** Returns whether a member belongs to this share. */
	public boolean includes(long id) {
		return this.count <= 1 || (((id >>> 32) * this.count) >>> 32) == this.index;
	}

	/** Returns whether this share is only a part of the table. */
	public boolean isPart() {
		return this.count > 1;
	}

	/** Reads a share. If the share is invalid, the reader is marked as failed. */
	static SnapshotShare read(WireReader reader) {
		int index = reader.readByte();
		int count = reader.readByte();
		if (count > MAX_COUNT || index >= Math.max(count, 1)) {
			reader.fail();
			return WHOLE;
		}
		return new SnapshotShare(index, count);
	}

	void write(WireWriter writer) {
		writer.writeByte(this.index);
		writer.writeByte(this.count);
	}

}
