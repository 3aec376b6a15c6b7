package io.gossip.internal.runtime;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.support.Scheduler;

/**
 * Finds running members that advertise the same address. After a restart, the view has
 * two members at one address for a while, so they count only if both are heard after they
 * have been seen together. Only the node thread calls the methods.
 */
final class SharedAddresses {

	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * Members that cannot be reached keep failing and coming back, but not this slowly.
	 */
	private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

	private final Scheduler scheduler;

	private final EngineDriver driver;

	private final NetworkMonitor monitor;

	private Map<Address, Clash> clashes = Map.of();

	private boolean isPlanned;

	SharedAddresses(Scheduler scheduler, EngineDriver driver, NetworkMonitor monitor) {
		this.scheduler = scheduler;
		this.driver = driver;
		this.monitor = monitor;
	}

	/** Handles a member that has joined or has changed its address. */
	void onNewAddress() {
		if (!this.isPlanned) {
			this.isPlanned = true;
			this.scheduler.schedule(PAUSE_NANOS, () -> this.driver.input(this::compare));
		}
	}

	private void compare(GossipEngine engine, long nowNanos) {
		Map<Address, List<Member>> byAddress = new LinkedHashMap<>();
		for (MemberStatus status : engine.view().all()) {
			Member member = status.member();
			if (status.state().isIn() || (status.state() == MemberState.FAILED
					&& engine.hasHeardSince(nowNanos, member, nowNanos - SILENCE_NANOS))) {
				byAddress.computeIfAbsent(member.address(), (address) -> new ArrayList<>(1)).add(member);
			}
		}
		Map<Address, Clash> found = new LinkedHashMap<>();
		byAddress.values().removeIf((members) -> members.size() < 2);
		byAddress.forEach((address, members) -> {
			Clash known = this.clashes.get(address);
			Clash clash = (known != null && known.members.containsAll(members)) ? known : new Clash(members, nowNanos);
			List<Member> running = members.stream()
				.filter((member) -> member.equals(engine.self())
						|| engine.hasHeardSince(nowNanos, member, clash.sinceNanos))
				.toList();
			if (running.size() > 1) {
				this.monitor.onSharedAddress(address, running);
			}
			found.put(address, clash);
		});
		this.clashes = found;
		this.isPlanned = false;
		if (!found.isEmpty()) {
			onNewAddress();
		}
	}

	private record Clash(List<Member> members, long sinceNanos) {
	}

}
