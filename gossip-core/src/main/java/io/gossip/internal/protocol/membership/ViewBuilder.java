package io.gossip.internal.protocol.membership;

import java.util.Set;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * Builds the cluster view from the member table. It copies the chunks of the table that
 * have changed since the last view, and shares the unchanged chunks with that view.
 */
public final class ViewBuilder {

	private final MembershipTable table;

	private final UnreachableZones zones;

	private final Supplier<Set<NodeId>> unauthenticated;

	private TableView view = TableView.EMPTY;

	/**
	 * @param unauthenticated returns the members that still have to show their
	 * certificates
	 */
	public ViewBuilder(MembershipTable table, UnreachableZones zones, Supplier<Set<NodeId>> unauthenticated) {
		this.unauthenticated = unauthenticated;
		this.table = table;
		this.zones = zones;
	}

	/** Returns the current view. The same object is returned until something changes. */
	public ClusterView view() {
		if (this.view.version() == this.table.version()) {
			return this.view;
		}
		int chunks = (this.table.slots() + MembershipTable.CHUNK_SLOTS - 1) / MembershipTable.CHUNK_SLOTS;
		ViewChunk[] copied = new ViewChunk[chunks];
		for (int chunk = 0; chunk < chunks; chunk++) {
			boolean dirty = this.table.takeDirtyChunk(chunk);
			copied[chunk] = (dirty || chunk >= this.view.chunks()) ? copy(chunk) : this.view.chunk(chunk);
		}
		int[] counts = new int[MemberState.LEFT.ordinal() + 1];
		for (int ordinal = 0; ordinal < counts.length; ordinal++) {
			counts[ordinal] = this.table.count(MemberState.of(ordinal));
		}
		this.view = new TableView(copied, counts, this.zones.zones(), this.unauthenticated.get(), this.table.viewHash(),
				this.table.version());
		return this.view;
	}

	private ViewChunk copy(int chunk) {
		@Nullable MemberStatus[] statuses = new MemberStatus[MembershipTable.CHUNK_SLOTS];
		int base = chunk * MembershipTable.CHUNK_SLOTS;
		@Nullable MemberStatus[] before = (chunk < this.view.chunks()) ? this.view.chunk(chunk).slots() : statuses;
		for (int i = 0; i < statuses.length; i++) {
			if (this.table.isUsed(base + i)) {
				statuses[i] = status(base + i, before[i]);
			}
		}
		return new ViewChunk(statuses);
	}

	private MemberStatus status(int slot, @Nullable MemberStatus before) {
		boolean same = before != null && MemberRecord.isIdentical(before.member(), this.table.member(slot))
				&& before.state() == this.table.state(slot) && before.incarnation() == this.table.incarnation(slot);
		return (before != null && same) ? before
				: new MemberStatus(this.table.member(slot), this.table.state(slot), this.table.incarnation(slot));
	}

}
