package io.gossip.internal.protocol.membership;

import io.gossip.MemberState;

/**
 * Decides which of two claims about one instance of a member is newer. If all nodes keep
 * the newer claim, they end with the same record, whatever the order and the number of
 * the claims. The rules follow SWIM, section 4.2, except that a failed member can return
 * with a higher incarnation.
 *
 * <p>
 * Versions do not order two instances, because a restarted process does not know how far
 * its predecessor had counted.
 */
public final class Precedence {

	private Precedence() {
	}

	/**
	 * Compares a claim with the state in the table. The higher incarnation wins, then
	 * LEFT over FAILED over SUSPECT over ALIVE.
	 * @return a negative number, zero or a positive number if the claim is older than,
	 * equal to or newer than the state in the table
	 */
	public static int compare(int incarnation, MemberState state, MembershipTable table, int slot) {
		int order = Integer.compare(incarnation, table.incarnation(slot));
		return (order != 0) ? order : state.compareTo(table.state(slot));
	}

}
