package io.gossip.internal.protocol.join;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.claim.SelfRecord;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.probe.AddressCheck;
import io.gossip.internal.protocol.send.Outbox;

/**
 * Moves a running node to another address. Members believe the new address only after
 * they have reached the node there, so the node tells them directly instead of waiting
 * for gossip, during which they would begin to suspect it.
 */
public final class AddressChange {

	/** Further members learn the address by gossip. */
	private static final int MAX_TOLD = 64;

	private final NodeContext node;

	private final MembershipTable table;

	private final SelfRecord self;

	private final Outbox outbox;

	private final AddressCheck check;

	public AddressChange(NodeContext node, MembershipTable table, SelfRecord self, Outbox outbox, AddressCheck check) {
		this.node = node;
		this.table = table;
		this.self = self;
		this.outbox = outbox;
		this.check = check;
	}

	public void to(long nowNanos, Address address) {
		Address previous = this.self.member().address();
		this.self.moveTo(nowNanos, address);
		if (this.node.phase() != NodePhase.JOINED) {
			return;
		}
		int told = 0;
		for (int slot = 1; slot < this.table.slots() && told < MAX_TOLD; slot++) {
			if (this.table.isLive(slot)) {
				Address theirs = this.table.member(slot).address();
				tell(nowNanos, slot, theirs);
				if (theirs.equals(previous.withPort(theirs.port()))) {
					// A member on the same host has probably moved along with this node.
					tell(nowNanos, slot, address.withPort(theirs.port()));
				}
				told++;
			}
		}
		this.check.restart(nowNanos);
	}

	private void tell(long nowNanos, int slot, Address to) {
		// An open connection may still have the old address as its source.
		this.node.effects().disconnect(to);
		this.outbox.beginFrame(this.table.id(slot));
		this.outbox.record(nowNanos, MembershipTable.SELF);
		this.outbox.sendFrame(to, TrafficClass.RUMOR);
	}

}
