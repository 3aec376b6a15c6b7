package io.gossip.internal.protocol.membership;

import io.gossip.MemberState;

/**
 * Decides which of two claims about a member is newer. If all nodes keep the newer claim,
 * they end with the same record. The order and the number of the claims do not matter.
 * The rules follow SWIM, section 4.2. But here, a failed member can return with a higher
 * incarnation. If all else is equal, the higher instance wins. The instance is a random
 * number that a member chooses at each start.
 */
public final class Precedence {

	private Precedence() {
	}

	/**
	 * Compares two claims about the state of a member. The higher incarnation wins, then
	 * LEFT over FAILED over SUSPECT over ALIVE, then the higher instance.
	 * @return a negative number, zero or a positive number if the first claim is older
	 * than, equal to or newer than the second
	 */
	public static int compareLiveness(int incarnation1, MemberState state1, int instance1, int incarnation2,
			MemberState state2, int instance2) {
		if (incarnation1 != incarnation2) {
			return Integer.compare(incarnation1, incarnation2);
		}
		if (state1 != state2) {
			return Integer.compare(state1.ordinal(), state2.ordinal());
		}
		return Integer.compareUnsigned(instance1, instance2);
	}

	/**
	 * Compares two claims about the content of a member. The higher content version wins,
	 * then the higher instance.
	 * @return a negative number, zero or a positive number if the first claim is older
	 * than, equal to or newer than the second
	 */
	public static int compareContent(int version1, int instance1, int version2, int instance2) {
		if (version1 != version2) {
			return Integer.compare(version1, version2);
		}
		return Integer.compareUnsigned(instance1, instance2);
	}

}
