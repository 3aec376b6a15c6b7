package io.gossip.boot.endpoint;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * Measures how quickly the page shows a large cluster and a failure in a real browser.
 */
@Tag("benchmark")
class PageBenchmark {

	private static final int DRAWINGS = 10;

	/**
	 * Measures the time from the arrival of the first answer until its picture is on the
	 * screen.
	 */
	private static final String MEASURE = """
			const text = Response.prototype.text;
			Response.prototype.text = async function () {
				const answer = await text.call(this);
				window.arrived ??= performance.now();
				return answer;
			};
			new MutationObserver((changes, observer) => {
				if (document.querySelector('#map svg')) {
					observer.disconnect();
					requestAnimationFrame(() => setTimeout(() => window.drawn = performance.now() - window.arrived));
				}
			}).observe(document, { childList: true, subtree: true });
			""";

	@Test
	void drawingTwoThousandMembers() throws IOException {
		try (Browser browser = new Browser(); PageServer server = new PageServer()) {
			String url = server.add("2000", SampleCluster.deadRack(2000, SampleCluster.ZONES));
			List<Long> millis = new ArrayList<>();
			for (int i = 0; i < DRAWINGS; i++) {
				browser.open(url, 1440, 900, false, MEASURE);
				TestNode.await("the drawing", () -> browser.evaluate("window.drawn > 0").asBoolean());
				millis.add(browser.evaluate("Math.round(window.drawn)").asLong());
			}
			Collections.sort(millis);
			System.out.println("2,000 members are drawn after " + millis + " ms");
		}
	}

	@Test
	void showingAFailure() throws IOException {
		try (Browser browser = new Browser();
				ConfigurableApplicationContext one = TestNode.web(GossipPageInBrowserIT.Web.class,
						TestNode.DETECTING_CRASHES);
				ConfigurableApplicationContext two = TestNode.run(Object.class, TestNode.DETECTING_CRASHES,
						TestNode.seed(one), "--gossip.node.name=two")) {
			String port = one.getEnvironment().getRequiredProperty("local.server.port");
			browser.open("http://127.0.0.1:" + port + "/actuator/gossip", 1440, 900, false);
			browser.await("#headline", "All 2 members are well");
			TestNode.crash(two, one);
			browser.await("#headline", "two failed");
			Instant failed = one.getBean(RecentEvents.class).newestFirst().get(0).time();
			System.out.println(
					"The page shows a failure after " + Duration.between(failed, Instant.now()).toMillis() + " ms");
		}
	}

}
