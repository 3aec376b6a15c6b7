package io.gossip.simulator;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.testing.PinnedSeeds;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The limits that the cluster keeps during each {@link HardFault}. Every build plays most
 * of them once with few nodes. The scale tests play all with 20 seeds at 200 nodes, and
 * with three at 1,000.
 */
class HardFaultsTests {

	@ParameterizedTest
	@Sweep(sample = "STORM_50_MS, 60",
			rest = { "STORM_400_MS, 60", "VANISHING_HOSTS, 100", "PAUSES, 40", "MASS_FAILURE_90_PERCENT, 60",
					"ISLAND_OF_1, 40", "ISLAND_OF_5, 40", "BLACK_HOLE, 20", "LOSSY_MEMBERS, 60", "FLIP_FLOP, 40",
					"UNHEARD_MEMBERS, 100", "DEAF_MEMBERS, 100", "MASS_RETURN, 60", "ROLLING_RESTART, 60", "STALL, 60",
					"MASS_FAILURE_50_PERCENT, 60" })
	void theClusterKeepsTheLimitsOfEachFaultWithFewNodes(HardFault fault, int nodes) {
		check(fault, nodes, 1);
	}

	/** Such a node once began a ping sweep while 21 of its probes were overdue. */
	@Tag("slow")
	@PinnedSeeds("A regression")
	@Test
	void aSlowNodeDoesNotTakeItsOwnDelayForTheSilenceOfOthers() {
		check(HardFault.STORM_200_MS, 200, 6);
	}

	static IntStream fewSeeds() {
		return ScaleRuns.seeds(3);
	}

	static Stream<Arguments> allFaultsAndSeeds() {
		return Stream.of(HardFault.values())
			.flatMap((fault) -> Stream.concat(ScaleRuns.seeds(20).mapToObj((seed) -> Arguments.of(fault, 200, seed)),
					ScaleRuns.seeds(3).mapToObj((seed) -> Arguments.of(fault, 1000, seed))));
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("allFaultsAndSeeds")
	void theClusterKeepsTheLimitsOfEachFault(HardFault fault, int nodes, int seed) throws IOException {
		ScaleRuns.print("| `" + fault + "`, " + nodes + " nodes | " + seed + " | " + check(fault, nodes, seed) + " |");
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("fewSeeds")
	void sixThousandNodesNoticeAVanishedHostAtMostATenthLater(int seed) throws IOException {
		theClusterKeepsTheLimitsOfEachFault(HardFault.VANISHING_HOSTS, 6000, seed);
	}

	/** With the usual settings, a host may stand still for two seconds. */
	@Tag("scale")
	@Test
	void aVanishedHostIsNoticedWithinFiveAndAHalfSeconds() throws IOException {
		List<Double> seconds = IntStream.rangeClosed(1, 20)
			.mapToObj((seed) -> HardFaults.secondsUntilNoticed(HardFaults.world(100, 1, seed), 100))
			.flatMap(List::stream)
			.sorted()
			.toList();
		double median = seconds.get(seconds.size() / 2);
		double rare = seconds.get(seconds.size() * 99 / 100);
		double longest = seconds.get(seconds.size() - 1);
		ScaleRuns.print(("| %,d vanished hosts, 100 nodes, s until noticed | 1 to 20 | p50 **%.2f** (3.45),"
				+ " p99 **%.2f** (4.5), longest **%.2f** (5.5) |")
			.formatted(seconds.size(), median, rare, longest));
		assertThat(median).isLessThan(3.45);
		assertThat(rare).isLessThan(4.5);
		assertThat(longest).isLessThan(5.5);
	}

	/**
	 * Plays a fault, checks its limits, and returns its figures for the table of results.
	 */
	private static String check(HardFault fault, int nodes, int seed) {
		Map<String, Double> figures = fault.play(nodes, seed);
		StringJoiner cell = new StringJoiner("<br>");
		for (Limit limit : fault.limits()) {
			limit.check(figures.get(limit.figure()), "%s, %d nodes, seed %d".formatted(fault, nodes, seed));
			cell.add(String.format(Locale.ROOT, "%s: **%.2f**", limit, figures.get(limit.figure())));
		}
		return cell.toString();
	}

}
