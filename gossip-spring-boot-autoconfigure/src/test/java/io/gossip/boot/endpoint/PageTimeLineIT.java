package io.gossip.boot.endpoint;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the time line with the headline, in a real browser.
 */
@Tag("system")
class PageTimeLineIT {

	/** Lets the test decide when the page asks the node again. */
	private static final String MANUAL_POLLING = "window.setTimeout = (task) => { window.poll = task; }";

	/**
	 * Returns each lane with its name and, for each symbol of a failure, the ages in
	 * seconds that it covers on the axis. A symbol also stands for those that it would
	 * overlap.
	 */
	private static final String LANES = """
			(() => {
				const picture = document.querySelector('#times > svg');
				const middle = (part) => part.getBoundingClientRect().left + part.getBoundingClientRect().width / 2;
				const ticks = [...picture.querySelectorAll('.grid')].map(middle);
				const [, reach, unit] = picture.ariaLabel.match(/(\\d+) (\\w+)$/);
				const seconds = reach * { s: 1, min: 60, h: 3600, d: 86400 }[unit];
				const age = (x) => seconds * (ticks[0] - x) / (ticks[0] - ticks[4]);
				const lanes = [];
				for (const part of picture.querySelectorAll('text:not(.dim, .count), .symbol.failed')) {
					if (part.matches('text')) {
						lanes.push({ name: part.textContent, failures: [] });
					}
					else {
						lanes.at(-1).failures.push([age(middle(part) + 2), Math.min(age(middle(part) - 17), seconds)]);
					}
				}
				return lanes;
			})()
			""";

	private static final Pattern FAILED = Pattern.compile("(?:(\\d+) members )?failed");

	private static Browser browser;

	@BeforeAll
	static void start() throws IOException {
		browser = new Browser();
	}

	@AfterAll
	static void stop() throws IOException {
		if (browser != null) {
			browser.close();
		}
	}

	private static void open(String url, int width, int height) {
		browser.open(url, width, height, false, MANUAL_POLLING);
		TestNode.await("the time line", () -> !browser.text("#times > svg").isEmpty());
	}

	@ParameterizedTest
	@CsvSource({ "390, 720, 6, 3, true", "390, 720, 6, 13, true", "1440, 900, 6, 3, true", "1440, 900, 6, 13, true",
			"1366, 650, 3, 3, true", "1366, 650, 3, 13, true", "390, 720, 6, 13, false", "1366, 650, 3, 3, false" })
	void everyFailureInTheHeadlineIsOnTheTimeLineAsFarAsThereAreLanes(int width, int height, int maxLanes, int size,
			boolean keepsEvents) throws IOException {
		Random random = new Random(width + size);
		try (PageServer server = new PageServer()) {
			open(server.add("page", new Scenario(size, keepsEvents).answer()), width, height);
			for (int order = 0; order < 3; order++) {
				Scenario scenario = new Scenario(size, keepsEvents);
				for (int step = 0; step < 14; step++) {
					scenario.advance(random);
					server.add("page", scenario.answer());
					browser.evaluate("poll()");
					assertThatThePageShowsTheFailuresOf(scenario, maxLanes);
				}
			}
			browser.save(Path.of("target", "screens", "time-line-" + width + "-" + size + "-" + keepsEvents + ".png"),
					true);
			assertThat(browser.errors()).isEmpty();
		}
	}

	private static void assertThatThePageShowsTheFailuresOf(Scenario scenario, int maxLanes) {
		List<Failure> failures = scenario.mentioned();
		String headline = browser.text("#headline h2") + browser.text("#headline em");
		int mentioned = FAILED.matcher(headline)
			.results()
			.mapToInt((match) -> (match.group(1) != null) ? Integer.parseInt(match.group(1)) : 1)
			.sum();
		assertThat(mentioned).as("failures in '%s' after %s", headline, scenario.steps).isEqualTo(failures.size());
		List<JsonNode> lanes = browser.evaluate(LANES).valueStream().toList();
		long usedLanes = lanes.stream()
			.filter((lane) -> failures.stream().anyMatch((failure) -> failure.isIn(lane, scenario.now)))
			.count();
		if (usedLanes < maxLanes) {
			assertThat(failures).as("%s after %s", lanes, scenario.steps)
				.allMatch((failure) -> lanes.stream().anyMatch((lane) -> failure.isIn(lane, scenario.now)));
		}
	}

	@ParameterizedTest
	@CsvSource({ "390, 720", "1440, 900" })
	void theTimeLineEndsAtTheLastAnswerOfANodeThatHasStopped(int width, int height) throws IOException {
		try (PageServer server = new PageServer()) {
			open(server.add("page", SampleCluster.withFailure(5, "node-%d")), width, height);
		}
		String picture = "document.querySelector('#times > svg').outerHTML";
		String before = browser.evaluate(picture).asString();
		browser.evaluate("{ const later = performance.now() + 900_000; performance.now = () => later; poll(); }");
		assertThat(browser.text("#headline")).contains("does not answer", "15 min ago");
		assertThat(browser.evaluate(picture).asString()).isEqualTo(before.replace(">now<", ">then<"));
	}

	@Test
	void aFailureKeepsItsZoneWhenItsSuccessorRunsInAnother() throws IOException {
		Scenario scenario = new Scenario(13, true);
		scenario.end(12, "Failed");
		scenario.replace(12, "pod-new", "zone-0");
		try (PageServer server = new PageServer()) {
			open(server.add("page", scenario.answer()), 1440, 900);
			assertThatThePageShowsTheFailuresOf(scenario, 6);
			assertThat(browser.text("#times > svg")).contains("zone-3");
		}
	}

	/** A node whose thread is stuck reports no times, and an older version no zones. */
	@ParameterizedTest
	@CsvSource({ "false, since", "true, zone" })
	void theTimeLineIsDrawnFromAnAnswerWithoutTheTimeOrTheZoneOfAFailure(boolean keepsEvents, String missing)
			throws IOException {
		Scenario scenario = new Scenario(13, keepsEvents);
		scenario.end(12, "Failed");
		JsonNode answer = PageServer.MAPPER.readTree(PageServer.MAPPER.writeValueAsString(scenario.answer()));
		answer.get(keepsEvents ? "events" : "members").forEach((each) -> ((ObjectNode) each).remove(missing));
		try (PageServer server = new PageServer()) {
			open(server.add("page", answer), 1440, 900);
			assertThat(browser.evaluate("document.querySelectorAll('#times > svg .symbol.failed').length").asInt())
				.isOne();
			assertThat(browser.errors()).isEmpty();
		}
	}

	private record Failure(String id, String name, String zone, Instant time) {

		boolean isIn(JsonNode lane, Instant now) {
			long age = Duration.between(this.time, now).toSeconds();
			return List.of(this.name, this.zone).contains(lane.get("name").asString()) && lane.get("failures")
				.valueStream()
				.anyMatch((ages) -> ages.get(0).asDouble() <= age && age <= ages.get(1).asDouble());
		}

	}

	/**
	 * What the first member answers while the others come and go. As in a real view, a
	 * process is hidden once another one has its address.
	 */
	private static final class Scenario {

		private static final int[] QUIET_SECONDS = { 50, 130, 370, 700, 7200, 200_000 };

		private final ObjectNode answer;

		private final ArrayNode members;

		private final ArrayNode events;

		private final boolean keepsEvents;

		private final List<Failure> failures = new ArrayList<>();

		private final List<String> steps = new ArrayList<>();

		private Instant now;

		Scenario(int size, boolean keepsEvents) {
			GossipDescriptor sample = SampleCluster.withFailure(size, "pod-%d");
			this.answer = PageServer.MAPPER.valueToTree(sample);
			this.members = this.answer.withArrayProperty("members");
			this.events = this.answer.putArray("events");
			this.keepsEvents = keepsEvents;
			this.now = sample.time();
			for (int i = 0; i < size; i++) {
				member(i).put("zone", "zone-" + i / 4).put("state", "ALIVE").put("availability", "AVAILABLE");
			}
		}

		private ObjectNode member(int index) {
			return (ObjectNode) this.members.get(index);
		}

		/** Kills a member, lets one leave, replaces one, or lets time pass. */
		void advance(Random random) {
			int index = random.nextInt(1, this.members.size());
			int gone = this.members.findValuesAsString("state").indexOf("FAILED");
			int choice = random.nextInt(8);
			if (choice < 2) {
				int seconds = QUIET_SECONDS[random.nextInt(QUIET_SECONDS.length)];
				this.steps.add("quiet for " + seconds + " s");
				this.now = this.now.plusSeconds(seconds);
			}
			else if (choice < 4 && gone > 0) {
				replace(gone, "pod-" + this.steps.size(), member(gone).get("zone").asString());
			}
			else if (member(index).get("state").asString().equals("ALIVE")) {
				end(index, (choice == 7) ? "Left" : "Failed");
			}
			else {
				// An instance without a configured name is named after its address.
				replace(index, member(index).get("name").asString(), "zone-" + random.nextInt(5));
			}
		}

		void end(int index, String kind) {
			ObjectNode member = member(index);
			if (kind.equals("Failed")) {
				this.failures.add(new Failure(member.get("id").asString(), member.get("name").asString(),
						member.get("zone").asString(), this.now));
			}
			change(member, kind.equals("Failed") ? "FAILED" : "LEFT", kind);
		}

		void replace(int index, String name, String zone) {
			change(member(index).put("id", "id-" + this.steps.size()).put("name", name).put("zone", zone), "ALIVE",
					"Joined");
		}

		private void change(ObjectNode member, String state, String kind) {
			member.put("state", state).put("since", this.now.toString());
			this.steps.add(member.get("name").asString() + " " + kind);
			if (this.keepsEvents) {
				this.events.insertPOJO(0, Map.of("time", this.now, "kind", kind, "id", member.get("id"), "member",
						member.get("name"), "zone", member.get("zone")));
			}
			this.now = this.now.plusSeconds(7);
		}

		/** Returns the failures in the view, and those in ten minutes of events. */
		List<Failure> mentioned() {
			return this.failures.stream()
				.filter((failure) -> this.members.findValuesAsString("id").contains(failure.id())
						|| this.keepsEvents && !failure.time().plusSeconds(600).isBefore(this.now))
				.toList();
		}

		ObjectNode answer() {
			ArrayNode zones = this.answer.putArray("zones");
			this.members.findValuesAsString("zone")
				.stream()
				.distinct()
				.forEach((zone) -> zones.addObject().put("name", zone).put("reachable", true));
			return this.answer.put("time", this.now.toString());
		}

	}

}
