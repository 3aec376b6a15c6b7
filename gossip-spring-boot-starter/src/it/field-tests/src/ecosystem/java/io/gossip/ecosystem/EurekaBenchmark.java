package io.gossip.ecosystem;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.awaitility.Awaitility.await;

/**
 * Prints how many of 100 calls a second to three instances are lost, without retries,
 * when one instance stops, freezes, hangs or is killed. Each figure is one trial.
 */
@Tag("benchmark")
class EurekaBenchmark {

	private static final Duration CAP = Duration.ofSeconds(60);

	/** A trial ends early after this many calls in a row without a failure. */
	private static final int CALM = 600;

	private static final int PAUSES = 6;

	@Test
	void compare() {
		String table = String.join("\n",
				"| | graceful stop | kill -9 | frozen process | hung requests | ready until first call |",
				"|---|---|---|---|---|---|", row("this library, defaults", Library.GOSSIP, List.of()),
				row("Eureka, defaults", Library.EUREKA_CLIENT, List.of()),
				row("Eureka, tuned", Library.EUREKA_CLIENT, Fleet.TUNED));
		System.out.println(table);
	}

	/** Measures this library alone, with several trials and at a low rate too. */
	@ParameterizedTest
	@ValueSource(ints = { 100, 5 })
	void freezes(int perSecond) {
		try (Fleet fleet = new Fleet()) {
			List<Fleet.Instance> callees = IntStream.rangeClosed(1, 3)
				.mapToObj((i) -> fleet.callee("quotes-" + i, Set.of(Library.GOSSIP)).ready())
				.toList();
			Fleet.Instance caller = fleet.caller("caller", Set.of(Library.GOSSIP)).ready();
			try (Load warmUp = new Load(caller)) {
				warmUp.awaitCallees(callees);
				warmUp.next(2 * CALM);
			}
			try (Load load = new Load(caller, perSecond)) {
				for (int i = 0; i < PAUSES; i++) {
					callees.get(0).process().freeze();
					await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
					callees.get(0).process().resume();
					load.next(9 * perSecond);
				}
				System.out.printf("%d calls a second, one instance pauses for 1 s every 10 s: p50 %d ms, p99 %d ms%n",
						perSecond, load.percentileMillis(50), load.percentileMillis(99));
				for (Fleet.Instance callee : callees) {
					int start = load.count();
					callee.process().freeze();
					load.next(9 * perSecond);
					System.out.printf("%d calls a second, %s is frozen: %d lost%n", perSecond, callee.name(),
							Collections.frequency(load.since(start), Load.FAILED));
					callee.process().resume();
					load.awaitCallees(callees);
				}
			}
		}
	}

	private static String row(String title, Library registry, List<String> settings) {
		try (Fleet fleet = new Fleet()) {
			if (registry == Library.EUREKA_CLIENT) {
				fleet.startEureka(settings);
			}
			List<Fleet.Instance> callees = new ArrayList<>();
			IntStream.rangeClosed(1, 3)
				.forEach((i) -> callees.add(fleet.callee("quotes-" + i, Set.of(registry)).ready()));
			try (Load load = new Load(fleet.caller("caller", Set.of(registry)).ready())) {
				load.awaitCallees(callees);
				load.next(CALM);
				int start = load.count();
				callees.remove(0).process().signal("TERM");
				String stopped = lost(load, start);

				Fleet.Instance fresh = fleet.callee("quotes-4", Set.of(registry)).ready();
				String ready = untilFirstCall(load, fresh);
				callees.add(fresh);
				load.awaitCallees(callees);

				start = load.count();
				callees.get(0).process().freeze();
				String frozen = lost(load, start);
				callees.get(0).process().resume();
				load.awaitCallees(callees);
				load.next(CALM);

				start = load.count();
				callees.get(0).hang();
				String hung = lost(load, start);
				callees.get(0).recover();
				load.awaitCallees(callees);
				load.next(CALM);

				// This comes last, because Eureka may offer the instance for ever.
				start = load.count();
				callees.get(1).process().kill();
				return "| " + String.join(" | ", title, stopped, lost(load, start), frozen, hung, ready) + " |";
			}
		}
	}

	private static String lost(Load load, int start) {
		long endNanos = System.nanoTime() + CAP.toNanos();
		BooleanSupplier isCalm = () -> load.count() - start > CALM
				&& !load.since(load.count() - CALM).contains(Load.FAILED);
		await().atMost(Fleet.MAX_WAIT).until(() -> isCalm.getAsBoolean() || System.nanoTime() - endNanos > 0);
		boolean goesOn = load.since(load.count() - 50).contains(Load.FAILED);
		return String.format(Locale.ROOT, "%,d%s", Collections.frequency(load.since(start), Load.FAILED),
				goesOn ? " and counting" : "");
	}

	private static String untilFirstCall(Load load, Fleet.Instance fresh) {
		long startNanos = System.nanoTime();
		int start = load.count();
		await().atMost(Fleet.MAX_WAIT)
			.pollInterval(Duration.ofMillis(10))
			.until(() -> load.since(start).contains(fresh.name()) || System.nanoTime() - startNanos > CAP.toNanos());
		double seconds = (System.nanoTime() - startNanos) / 1e9;
		return (seconds > CAP.toSeconds()) ? "over " + CAP.toSeconds() + " s"
				: String.format(Locale.ROOT, "%.1f s", seconds);
	}

}
