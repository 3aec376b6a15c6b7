package io.gossip.internal.runtime;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.internal.events.MembershipLog;
import io.gossip.internal.observer.DropReason;
import io.gossip.internal.observer.ProtocolObserver;

/**
 * Turns what the engine finds out about the network into warnings. Each names only a
 * cause for which there is evidence. Only the node thread calls the methods.
 */
final class NetworkLog implements ProtocolObserver {

	/**
	 * The number of refuted suspicions within {@link #RECENT_NANOS} at which this node
	 * warns. Occasional packet loss causes fewer.
	 */
	private static final int REFUTATIONS = 3;

	private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(2);

	/** How long health shows a warning after its problem was last observed. */
	private static final long OBSERVED_MILLIS = TimeUnit.MINUTES.toMillis(1);

	private static final long UNSTEADY_MILLIS = TimeUnit.MINUTES.toMillis(10);

	private final NodeLog log;

	private final NodeWarnings warnings;

	private final LongSupplier clockNanos;

	private final ArrayDeque<Long> refutationNanos = new ArrayDeque<>();

	private long stalledNanos;

	private boolean isTcpOnlyLogged;

	NetworkLog(NodeLog log, NodeWarnings warnings, LongSupplier clockNanos) {
		this.log = log;
		this.warnings = warnings;
		this.clockNanos = clockNanos;
		this.stalledNanos = clockNanos.getAsLong() - RECENT_NANOS;
	}

	/** The log gets this only once, because every deployment replaces the members. */
	@Override
	public void onTcpOnlyMembers(List<Member> members) {
		if (members.isEmpty()) {
			this.warnings.clear(NodeWarnings.Kind.TCP_ONLY);
			return;
		}
		String problem = "UDP does not pass between this node and " + names(members)
				+ ", so their gossip is carried over TCP. Everything works, with more traffic and connections."
				+ " Publish or allow the gossip port for UDP as well, if you can.";
		this.warnings.set(NodeWarnings.Kind.TCP_ONLY, problem);
		if (!this.isTcpOnlyLogged) {
			this.isTcpOnlyLogged = true;
			this.log.warn(problem);
		}
	}

	@Override
	public void onAddressReached() {
		this.warnings.clear(NodeWarnings.Kind.ADDRESS_UNREACHABLE);
	}

	@Override
	public void onAddressUnreachable(Address member, Address seenAt, boolean passesUdp) {
		Address advertised = this.log.advertised();
		// A sidecar connects from a loopback address, which says nothing about this node.
		boolean isElsewhere = !seenAt.host().equals(advertised.host()) && !seenAt.isLoopback();
		String problem;
		if (passesUdp) {
			problem = member + " reaches this node at its advertised address " + advertised
					+ " over UDP, but not over TCP, so joins through this node and messages to it fail."
					+ " Publish or allow that port for TCP.";
		}
		else if (isElsewhere) {
			problem = member + " sees this node at " + seenAt.host() + " but cannot reach it at its advertised address "
					+ advertised + ". Set gossip.transport.advertise-address to an address that the other members can"
					+ " reach, and gossip.transport.advertise-port if the port is published under another number.";
		}
		else {
			problem = member + " cannot reach this node at its advertised address " + advertised
					+ ", although this node reaches it. Allow incoming TCP and UDP on that port, or correct"
					+ " gossip.transport.advertise-address and gossip.transport.advertise-port.";
		}
		this.warnings.clear(NodeWarnings.Kind.SUSPECTED);
		this.log.warnOnce(NodeWarnings.Kind.ADDRESS_UNREACHABLE, problem, OBSERVED_MILLIS);
	}

	void sharedAddress(Address address, List<Member> members) {
		this.log.warnOnce(NodeWarnings.Kind.SHARED_ADDRESS,
				members.size() + " running members advertise the same address " + address + " (" + names(members)
						+ "), so they cannot all be reached. They probably run in containers on different hosts. Set"
						+ " gossip.transport.advertise-address on each to an address that the others can reach.",
				OBSERVED_MILLIS);
	}

	void merged(List<Member> strangers, String cluster) {
		this.log.warnOnce(NodeWarnings.Kind.MERGED,
				"This cluster has merged with another one that was already running"
						+ " and had no member in common with it: " + names(strangers)
						+ ". If that is another deployment, a seed"
						+ " has led to it. Give each deployment its own gossip.cluster (here '" + cluster + "') or"
						+ " gossip.security.key, and check the cluster values, which both now share.",
				TimeUnit.DAYS.toMillis(1));
	}

	@Override
	public void onStall(long stallNanos) {
		this.stalledNanos = this.clockNanos.getAsLong();
	}

	@Override
	public void onSelfRefuted(int incarnation) {
		long nowNanos = this.clockNanos.getAsLong();
		this.refutationNanos.addLast(nowNanos);
		if (this.refutationNanos.size() < REFUTATIONS || nowNanos - this.refutationNanos.removeFirst() > RECENT_NANOS
				|| isAddressAtFault()) {
			return;
		}
		String cause = (nowNanos - this.stalledNanos < RECENT_NANOS)
				? "This process has paused. Check its CPU limit and garbage collection, or raise"
						+ " gossip.failure-detection.tolerated-pause."
				: "It has not noticed any pause of its own, so look for packet loss, and for members that cannot reach "
						+ this.log.advertised() + ".";
		this.log.warnOnce(NodeWarnings.Kind.SUSPECTED,
				"Other members keep suspecting this node although it is running. " + cause, UNSTEADY_MILLIS);
	}

	/** Only the member itself can tell its pauses from a problem with its address. */
	@Override
	public void onUnsteadyMembers(List<Member> members) {
		if (!isAddressAtFault()) {
			this.log.warnOnce(NodeWarnings.Kind.UNSTEADY_MEMBERS, names(members)
					+ " repeatedly stopped answering for a while." + " The log and health of such a member say"
					+ " whether it pauses or its address cannot be reached." + " If they do not, look for packet loss.",
					UNSTEADY_MILLIS);
		}
	}

	private boolean isAddressAtFault() {
		return this.warnings.has(NodeWarnings.Kind.ADDRESS_UNREACHABLE)
				|| this.warnings.has(NodeWarnings.Kind.SHARED_ADDRESS);
	}

	@Override
	public void onDropped(DropReason reason) {
		if (reason == DropReason.NO_FILE_DESCRIPTOR) {
			this.log.warnOnce(NodeWarnings.Kind.NO_FILE_DESCRIPTOR,
					"Cannot open or accept TCP connections, because this"
							+ " process has run out of file descriptors. Joins and messages fail meanwhile."
							+ " Look for a leak, or raise the limit (ulimit -n).",
					OBSERVED_MILLIS);
		}
	}

	private static String names(List<Member> members) {
		return MembershipLog.names(members.stream().map(Member::name).toList());
	}

}
