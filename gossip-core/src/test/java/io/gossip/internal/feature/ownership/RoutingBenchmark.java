package io.gossip.internal.feature.ownership;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.Ownership;
import io.gossip.ServiceMetadata;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Prints what a gateway and an instance of the service pay to find the owner of a key.
 */
@Tag("benchmark")
class RoutingBenchmark {

	private static final List<String> KEYS = IntStream.range(0, 10_000).mapToObj((i) -> "device-" + i).toList();

	private static final int ROUNDS = 41;

	@Test
	void ownerOf() {
		System.out.println("| members | ownerOf(service, key) | ownerOf(key) |");
		// The first size only compiles the code.
		for (int size : List.of(100, 3, 30, 1000)) {
			List<Member> members = IntStream.range(0, size).mapToObj((i) -> member("orders", i)).toList();
			Ownership gateway = ownership(member("gateway", size), List.of(), members);
			Ownership instance = ownership(members.getFirst(), members.subList(1, size), members);
			System.out.printf("| %d | %s | %s |%n", size, measure((key) -> gateway.ownerOf("orders", key)),
					measure(instance::ownerOf));
		}
	}

	private static Member member(String service, int number) {
		return Member.of(service + "-" + number, "127.0.0.1:" + (1024 + number),
				Map.of(ServiceMetadata.SERVICE, service, ServiceMetadata.OWNERSHIP, "keys"));
	}

	private static Ownership ownership(Member self, List<Member> rivals, List<Member> members) {
		Scheduler scheduler = new VirtualTime().newScheduler();
		Set<Key> scopes = Set.of(Key.UNDECLARED);
		OwnershipState state = new OwnershipState(true, true, false, scopes, Set.of(), Set.of(), Set.of(), Map.of());
		WorkPermits permits = new WorkPermits(scheduler);
		permits.assign(
				new Assignment(self, OwnershipEligibility.State.ELIGIBLE, 1, scopes, Set.of(), scopes,
						rivals.stream().map((rival) -> new Assignment.Rival(rival, state, false)).toList()),
				scheduler.nanoTime());
		ClusterView view = ClusterView.of(members.stream()
			.map((member) -> new MemberStatus(member, MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
		return new NodeOwnership(scheduler, new Callbacks(scheduler, new Warnings(() -> 0, () -> "node")), permits,
				() -> view, () -> false);
	}

	/** Returns the median time of a call, and what it allocates in the last round. */
	private static String measure(Function<String, Optional<Member>> lookup) {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		long[] nanos = new long[ROUNDS];
		long bytes = 0;
		for (int round = 0; round < ROUNDS; round++) {
			long bytesBefore = threads.getCurrentThreadAllocatedBytes();
			long before = System.nanoTime();
			long owned = KEYS.stream().map(lookup).filter(Optional::isPresent).count();
			nanos[round] = System.nanoTime() - before;
			bytes = threads.getCurrentThreadAllocatedBytes() - bytesBefore;
			assertThat(owned).isEqualTo(KEYS.size());
		}
		Arrays.sort(nanos);
		return "%.2f us, %d B".formatted(nanos[ROUNDS / 2] / 1000.0 / KEYS.size(), bytes / KEYS.size());
	}

}
