package io.gossip.simulator.cli.picture;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;

import javax.xml.parsers.DocumentBuilderFactory;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.cli.report.Curve;
import io.gossip.simulator.cli.report.Goal;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.internal.statistics.Traffic;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import static org.assertj.core.api.Assertions.assertThat;

class PictureTests {

	private static final long SECOND = 1_000_000_000L;

	private static final List<Traffic.Second> TRAFFIC = List.of(new Traffic.Second(900, 2000),
			new Traffic.Second(1100, 61_000));

	@Test
	void aPictureOfCrashesShowsTheMedianOneAndALineForEach() throws Exception {
		Curve crashes = new Curve(Change.CRASH, List.of(crash(2), crash(9), crash(3)));
		Document picture = draw("All know", Strip.of(crashes, 2), crashes, List.of());
		assertThat(texts(picture)).contains("All know", "The median crash: what each node held", "zone 1", "zone 2",
				"alive", "suspected", "failed", "Nodes that know of a crash", "100 %", "50 KB");
		assertThat(looks(picture, "path")).contains("strip before", "strip suspected", "strip failed", "chosen",
				"limit");
		assertThat(count(picture, "each")).isEqualTo(3);
	}

	@Test
	void aPictureOfARunShowsWhatNodesSawAndWhichGoalsWereMissed() throws Exception {
		Row row = new Row(0);
		row.add(0, State.ALL);
		row.add(SECOND, State.FEW);
		Strip strip = new Strip("Members", List.of(row), Map.of(State.ALL, "all", State.FEW, "few"), 90 * SECOND);
		Document picture = draw("Missed", strip, null,
				List.of(new Goal("quick", "2 s", true), new Goal("cheap", "61 KB", false)));
		assertThat(texts(picture)).contains("Members", "all nodes", "\u2713", "quick: 2 s", "\u2717", "cheap: 61 KB");
		assertThat(looks(picture, "path")).contains("strip all", "strip few").doesNotContain("each", "chosen");
	}

	@Test
	void aPictureNeedsNothingElseAndTextsAreNeverMarkup() throws Exception {
		Curve updates = new Curve(Change.UPDATE, List.of(crash(1)));
		Document picture = draw("<script>alert(1)</script> & \"more\"", Strip.of(updates, 2), updates, List.of());
		NodeList all = picture.getElementsByTagName("*");
		TreeSet<String> names = new TreeSet<>();
		for (int i = 0; i < all.getLength(); i++) {
			names.add(all.item(i).getNodeName());
		}
		assertThat(names).containsExactly("path", "rect", "style", "svg", "text", "title");
		assertThat(texts(picture)).contains("<script>alert(1)</script> & \"more\"");
		assertThat(picture.getElementsByTagName("style").item(0).getTextContent()).doesNotContain("url", "import");
	}

	/** Returns a crash of which the first of four nodes learns after some seconds. */
	private static Incident crash(int seconds) {
		Incident crash = new Incident(4);
		for (int node = 0; node < 3; node++) {
			crash.suspects(node, (seconds - 1) * SECOND + node);
			crash.knows(node, seconds * SECOND + node);
		}
		return crash;
	}

	private static Document draw(String answer, Strip strip, Curve curve, List<Goal> goals) throws Exception {
		String svg = Picture.of(new Scene(answer, "4 nodes", "java Simulate", strip, curve, TRAFFIC, 50_000, goals));
		return DocumentBuilderFactory.newInstance()
			.newDocumentBuilder()
			.parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
	}

	private static List<String> texts(Document picture) {
		return elements(picture, "text").stream().map(Element::getTextContent).toList();
	}

	private static List<String> looks(Document picture, String name) {
		return elements(picture, name).stream().map((element) -> element.getAttribute("class")).toList();
	}

	private static long count(Document picture, String look) {
		return looks(picture, "path").stream().filter(look::equals).count();
	}

	private static List<Element> elements(Document picture, String name) {
		NodeList found = picture.getElementsByTagName(name);
		return IntStream.range(0, found.getLength()).mapToObj((i) -> (Element) found.item(i)).toList();
	}

}
