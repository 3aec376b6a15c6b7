package io.gossip.simulator;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The limits that the cluster keeps during each of the {@link HardFaults}. Every build
 * plays them once with few nodes. The gates play them with 20 seeds at 200 nodes, and
 * three at 1,000. A fault may have a parameter, such as the milliseconds that slow
 * members need for a packet.
 */
class HardFaultsTests {

	private static final String[] LIMITS = { "storm:50 timesIdleBefore 3 timesIdleAfter30s 3 healthyFailed 0",
			"storm:100 timesIdleAfter30s 3 healthyFailed 0", "storm:150 timesIdleAfter30s 3 healthyFailed 0",
			"storm:200 timesIdleAfter60s 3 healthyFailed 0", "storm:400 timesIdleAfter60s 3 healthyFailed 0",
			"storm:1000 timesIdleAfter60s 3 healthyFailed 0", "tail:40 p50 3.5 p99 4.95 max 5.5 healthyFailed 0",
			"pauses failed 0", "mass:90 seconds 25 healthyFailed 0", "mass:50 seconds 15 healthyFailed 0",
			"alone:1 toldAfter 10 viewAfter 0 healed 5", "alone:5 viewAfter 30 healed 5",
			"alone:20 viewAfter 30 healed 5", "pairs:30 failed 0", "mtu crossed 15", "lossy timesIdle 4",
			"flip changesMax 4 differPercent 10 oneViewAfter 15", "oneway outAfter 30 wronged 0",
			"deaf outAfter 30 wronged 0", "return joined 5 kBMax 100", "rolling joined 5 kBMax 100",
			"stall healthyFailed 0 kBMax 100" };

	@ParameterizedTest
	@CsvSource({ "storm:50, 60", "storm:400, 60", "tail:40, 100", "pauses, 40", "mass:90, 60", "alone:1, 40",
			"alone:5, 40", "mtu, 20", "lossy, 60", "flip, 40", "oneway, 100", "deaf, 100", "return, 60", "rolling, 60",
			"stall, 60", "mass:50, 60" })
	void theClusterKeepsTheLimitsOfEachFaultWithFewNodes(String fault, int nodes) {
		check(fault, nodes, 1);
	}

	/** Such a node once began a ping sweep while 21 of its probes were overdue. */
	@Test
	void aSlowNodeDoesNotTakeItsOwnDelayForTheSilenceOfOthers() {
		check("storm:200", 200, 6);
	}

	static IntStream fewSeeds() {
		return ScaleRuns.seeds(3);
	}

	static Stream<Arguments> gates() {
		return Stream.of(LIMITS)
			.map((line) -> line.split(" ")[0])
			.flatMap((fault) -> Stream.concat(ScaleRuns.seeds(20).mapToObj((seed) -> Arguments.of(fault, 200, seed)),
					ScaleRuns.seeds(3).mapToObj((seed) -> Arguments.of(fault, 1000, seed))));
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("gates")
	void theClusterKeepsTheLimitsOfEachFault(String fault, int nodes, int seed) throws IOException {
		ScaleRuns.print("| `" + fault + "`, " + nodes + " nodes | " + seed + " | " + check(fault, nodes, seed) + " |");
	}

	@Tag("scale")
	@ParameterizedTest
	@MethodSource("fewSeeds")
	void sixThousandNodesNoticeAVanishedHostAtMostATenthLater(int seed) throws IOException {
		theClusterKeepsTheLimitsOfEachFault("tail:40", 6000, seed);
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
		ScaleRuns.print(("| %,d vanished hosts, 100 nodes, s until noticed | 1 to 20 | p50 **%.2f** (3.2),"
				+ " p99 **%.2f** (4.5), longest **%.2f** (5.5) |")
			.formatted(seconds.size(), median, rare, longest));
		assertThat(median).isLessThan(3.2);
		assertThat(rare).isLessThan(4.5);
		assertThat(longest).isLessThan(5.5);
	}

	/**
	 * Plays a fault, checks its limits, and returns its figures for the table of gates.
	 */
	private static String check(String fault, int nodes, int seed) {
		Map<String, Double> figures = HardFaults.play(fault, nodes, seed);
		String kind = fault.split(":")[0];
		String line = Stream.of(LIMITS)
			.filter((limits) -> limits.startsWith(fault + " "))
			.findFirst()
			.orElseGet(() -> Stream.of(LIMITS).filter((limits) -> limits.startsWith(kind)).findFirst().orElseThrow());
		String[] words = line.split(" ");
		StringJoiner cell = new StringJoiner("<br>");
		for (int i = 1; i < words.length; i += 2) {
			assertThat(figures.get(words[i])).as("%s of %s, %d nodes, seed %d", words[i], fault, nodes, seed)
				.isLessThanOrEqualTo(Double.parseDouble(words[i + 1]));
			cell.add("%s <= %s: **%.2f**".formatted(words[i], words[i + 1], figures.get(words[i])));
		}
		return cell.toString();
	}

}
