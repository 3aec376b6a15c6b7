package io.gossip.internal.feature.ownership;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.NodeId;
import io.gossip.internal.feature.jobs.JobTerms;
import io.gossip.internal.support.DataStreams;

/**
 * What one instance tells another of its service about the keys that it wants and holds.
 * PROTOCOL.md calls it a <em>statement</em>.
 *
 * @param isEstablished whether the sender knows all instances that may hold keys, so that
 * the receiver can rely on its roster instead of waiting for the settling time
 * @param isCandidate whether the sender can own keys now
 * @param isFirstUse whether the sender has just begun to use ownership, long after its
 * start. The trigger that caused this may have fired on the receiver a moment ago, so the
 * receiver also reports as busy the keys that it has recently run.
 * @param scopes the {@linkplain Key#scope() scopes} that the sender has declared
 * @param delayed the jobs among them whose initial delay has not passed
 * @param busy the keys on which the sender still works, although they are no longer
 * assigned to it
 * @param roster the identities of the other instances that may hold keys. It is empty
 * unless the sender is established and the receiver is not.
 * @param terms those of the declared jobs. They travel at the end of the report.
 */
record OwnershipState(boolean isEstablished, boolean isCandidate, boolean isFirstUse, Set<Key> scopes, Set<Key> delayed,
		Set<Key> busy, Set<NodeId> roster, Map<String, JobTerms> terms) {

	/** The ownership state of an instance that takes no part. */
	static final OwnershipState NONE = new OwnershipState(false, false, false, Set.of(), Set.of(), Set.of(), Set.of(),
			Map.of());

	boolean wants(Key key) {
		return this.isCandidate && this.scopes.contains(key.scope()) && !this.delayed.contains(key);
	}

	boolean mayHoldKeys() {
		return this.isCandidate || !this.busy.isEmpty();
	}

	OwnershipState with(Set<Key> otherBusy, Set<NodeId> otherRoster) {
		return new OwnershipState(this.isEstablished, this.isCandidate, this.isFirstUse, this.scopes, this.delayed,
				otherBusy, otherRoster, this.terms);
	}

	OwnershipState withTerms(Map<String, JobTerms> other) {
		return new OwnershipState(this.isEstablished, this.isCandidate, this.isFirstUse, this.scopes, this.delayed,
				this.busy, this.roster, other);
	}

	void write(DataOutput out) throws IOException {
		out.writeByte((this.isEstablished ? 1 : 0) | (this.isCandidate ? 2 : 0) | (this.isFirstUse ? 4 : 0));
		writeKeys(out, this.scopes);
		writeKeys(out, this.delayed);
		writeKeys(out, this.busy);
		out.writeInt(this.roster.size());
		for (NodeId id : this.roster) {
			out.writeLong(id.value());
		}
	}

	private static void writeKeys(DataOutput out, Set<Key> keys) throws IOException {
		out.writeInt(keys.size());
		for (Key key : keys) {
			out.writeBoolean(key.isJob());
			out.writeUTF(key.name());
		}
	}

	static OwnershipState read(DataInput in) throws IOException {
		int flags = in.readByte();
		Set<Key> scopes = readKeys(in);
		Set<Key> delayed = readKeys(in);
		Set<Key> busy = readKeys(in);
		Set<NodeId> roster = new TreeSet<>();
		for (int left = in.readInt(); left > 0; left--) {
			roster.add(DataStreams.readId(in));
		}
		return new OwnershipState((flags & 1) != 0, (flags & 2) != 0, (flags & 4) != 0, scopes, delayed, busy, roster,
				Map.of());
	}

	private static Set<Key> readKeys(DataInput in) throws IOException {
		Set<Key> keys = new TreeSet<>();
		for (int left = in.readInt(); left > 0; left--) {
			keys.add(Key.read(in));
		}
		return keys;
	}

}
