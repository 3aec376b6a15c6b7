package io.gossip.internal.protocol.membership;

/**
 * Notified when the hash of a live member's record changes, and when a member becomes
 * live or is no longer live, so that it can update the digest tree, which two nodes
 * compare in a sync.
 */
@FunctionalInterface
public interface RecordListener {

	/** A listener that does nothing. */
	RecordListener NONE = (id, before, after) -> {
	};

	/**
	 * Handles a changed record.
	 * @param id the identity of the member
	 * @param before the old hash of the record, or zero if the member was not live
	 * @param after the new hash of the record, or zero if the member is not live
	 */
	void onRecordChanged(long id, long before, long after);

}
