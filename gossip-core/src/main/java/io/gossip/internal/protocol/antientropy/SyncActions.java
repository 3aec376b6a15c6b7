package io.gossip.internal.protocol.antientropy;

/** Sends the messages of a sync, which all go to the same peer. */
public interface SyncActions {

	/**
	 * Sends sixteen hashes of this node's digest tree.
	 * @param level 0 for the inner nodes, 1 for the leaves below one of them
	 * @param prefix the number of the inner node above the leaves, or 0 at level 0
	 */
	void sendDigest(int level, int prefix);

	/**
	 * Sends the record hashes of the live members in the given leaves.
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf below that node
	 */
	void sendLeaves(int prefix, int leaves);

	/** Sends the version numbers that this node has for a member. */
	void sendVersions(int slot);

	/** Sends the record of a member. */
	void sendRecord(int slot);

	/** Requests the record of a member. */
	void requestRecord(long id);

	/** Requests the record with the given hash. */
	void requestHash(int hash);

	/** Sends the state of a member without its content. */
	void sendLiveness(int slot);

	/**
	 * Returns whether the peer may be told that a member has failed or left. This is
	 * false if this node marked the member as failed only because its zone was
	 * unreachable for too long.
	 */
	boolean mayReport(int slot);

	/**
	 * Returns how many bytes a packet to the peer has for messages, without its header.
	 */
	int roomBytes();

	/** Returns the maximum size of a member's record in bytes. */
	int recordBytes(int slot);

	/**
	 * Returns whether this node may scan its whole table now. The number of rows that it
	 * scans per second is limited.
	 */
	boolean mayWalk();

}
