package io.gossip.internal.protocol.join;

import io.gossip.internal.protocol.wire.SnapshotShare;

/** The records of members that this node sends to a joiner, and how far it has got. */
final class SnapshotTransfer {

	final JoinRequest question;

	/** The share of the member table that the joiner gets. */
	final SnapshotShare share;

	/** The estimated size of all these records together. */
	final long bytes;

	/**
	 * The minimum number of bytes to send per second. If the maximum traffic of snapshots
	 * is lower, it is raised.
	 */
	final double bytesPerSecondMin;

	/** The next slot of the member table to send. */
	int cursor;

	/**
	 * Whether this node has sent the record that it holds of the joiner itself. This
	 * record is always the first.
	 */
	boolean joinerTold;

	int records;

	long sentBytes;

	SnapshotTransfer(JoinRequest question, SnapshotShare share, long bytes, double bytesPerSecondMin) {
		this.question = question;
		this.share = share;
		this.bytes = bytes;
		this.bytesPerSecondMin = bytesPerSecondMin;
	}

}
