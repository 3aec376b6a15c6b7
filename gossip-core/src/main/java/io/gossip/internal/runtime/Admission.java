package io.gossip.internal.runtime;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a node may work in the cluster that it has found. New instances with the
 * same wrong key accept each other, so only a member that has finished its own start
 * outweighs the refusal of a seed. Only the node thread gives the inputs, and any thread
 * may read the verdict.
 */
final class Admission {

	/** The seeds that may still refuse a node which is provisional. */
	private final Set<Address> unheard = new HashSet<>();

	private volatile State state = State.UNDECIDED;

	/** Why a seed has not trusted this node. */
	private volatile @Nullable String reason;

	State state() {
		return this.state;
	}

	/** Returns why the node is refused, or null in any other state. */
	@Nullable String refusal() {
		return (this.state == State.REFUSED) ? this.reason : null;
	}

	/**
	 * A seed has not trusted the node. Another may still let it in during this attempt.
	 */
	void onRefusal(String problem) {
		if (this.state == State.UNDECIDED || this.state == State.PROVISIONAL) {
			this.reason = problem;
			this.state = (this.state == State.PROVISIONAL) ? State.REFUSED : State.UNDECIDED;
		}
	}

	/**
	 * The node has joined or founded a cluster, or its view has changed since.
	 * @param others the other members
	 * @param seeds the seeds whose answers are worth a wait. Only those of the first view
	 * count.
	 */
	void onView(Collection<Member> others, Collection<Address> seeds) {
		if (others.stream().anyMatch(Admission::hasStarted)) {
			this.state = State.ADMITTED;
		}
		else if (this.state == State.UNDECIDED && this.reason != null) {
			this.state = State.REFUSED;
		}
		else if (this.state == State.UNDECIDED || this.state == State.PROVISIONAL) {
			if (this.state == State.UNDECIDED && !others.isEmpty()) {
				this.unheard.addAll(seeds);
			}
			others.forEach((member) -> this.unheard.remove(member.address()));
			this.state = this.unheard.isEmpty() ? State.ADMITTED : State.PROVISIONAL;
		}
	}

	private static boolean hasStarted(Member member) {
		return !ServiceMetadata.STARTING.equals(member.metadata().get(ServiceMetadata.NOT_READY));
	}

	/** Nothing listens at an address, so no refusal can come from there. */
	void onConnectionRefused(Address by) {
		if (this.state == State.PROVISIONAL && this.unheard.remove(by) && this.unheard.isEmpty()) {
			this.state = State.ADMITTED;
		}
	}

	/**
	 * The wait of the current state is over: an attempt to join, or the time that the
	 * unheard seeds have to answer.
	 */
	void onTimeout() {
		if (this.state == State.PROVISIONAL) {
			this.state = State.ADMITTED;
		}
		else if (this.state == State.UNDECIDED && this.reason != null) {
			this.state = State.REFUSED;
		}
	}

	enum State {

		/** The node has neither joined, nor ended an attempt with a refusal. */
		UNDECIDED,

		/**
		 * The node has joined only starting members, and some seeds have not answered.
		 */
		PROVISIONAL,

		/** The node may work. This is final. */
		ADMITTED,

		/** A seed has refused the node, and no member that has started has let it in. */
		REFUSED

	}

}
