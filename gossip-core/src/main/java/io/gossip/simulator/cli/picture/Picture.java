package io.gossip.simulator.cli.picture;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.gossip.simulator.cli.report.Curve;
import io.gossip.simulator.cli.report.Goal;
import io.gossip.simulator.cli.report.Incident;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.statistics.Traffic;

/**
 * Draws a run as an SVG image, light or dark like the page around it. It needs no script,
 * no library and no other file.
 */
public final class Picture {

	private static final int WIDTH = 1200;

	private static final int MARGIN = 40;

	/** The width of the labels on the left of the diagrams. */
	private static final int LABELS = 62;

	private static final int STRIP_TOP = 142;

	private static final int STRIP_HEIGHT = 340;

	private static final int TRAFFIC_TOP = 596;

	private static final int TRAFFIC_HEIGHT = 96;

	private static final int ZONE_GAP = 5;

	private static final int GOAL_HEIGHT = 24;

	private static final String STYLE = """

			text { font: 13px Inter, system-ui, -apple-system, 'Segoe UI', Roboto, Arial, sans-serif }
			text { fill: #0f1e2c }
			.answer { font-size: 28px; font-weight: 700; letter-spacing: -.4px }
			.cluster { font-size: 15px }
			.head { font-size: 14px; font-weight: 650 }
			.command { font: 12px ui-monospace, SFMono-Regular, Menlo, 'DejaVu Sans Mono', monospace }
			.mid { text-anchor: middle }
			.end { text-anchor: end }
			.dim, .command, .cluster { fill: #566676 }
			.page { fill: #fff }
			.grid, .each, .chosen, .busiest, .limit { fill: none; stroke: #d9e0e7 }
			.each { stroke: #2a74b8; stroke-opacity: .35 }
			.chosen { stroke: #c0271d; stroke-width: 3; stroke-linejoin: round }
			.busiest { stroke: #2a74b8; stroke-width: 1.5; stroke-linejoin: round }
			.limit { stroke: #c0271d; stroke-width: 1.5; stroke-dasharray: 6 4 }
			.strip { shape-rendering: crispEdges }
			.before, .all, .mean { fill: #8fb8da }
			.changed, .reached { fill: #2a74b8 }
			.suspected, .few { fill: #f0a000 }
			.most { fill: #f7d084 }
			.failed, .alone, .missed { fill: #c0271d }
			.left, .down { fill: #7c8b99 }
			@media (prefers-color-scheme: dark) {
			text { fill: #eef3f8 }
			.page { fill: #16202b }
			.dim, .command, .cluster { fill: #97a7b6 }
			.grid { stroke: #344658 }
			.before, .all, .mean { fill: #2d5f88 }
			.changed, .reached { fill: #66b0e8 }
			.each, .busiest { stroke: #66b0e8 }
			.most { fill: #8a6a1c }
			.failed, .alone, .missed { fill: #ff6f61 }
			.chosen, .limit { stroke: #ff6f61 }
			}
			""";

	private final Scene scene;

	private final Svg svg;

	private final int height;

	private Picture(Scene scene) {
		this.scene = scene;
		this.height = TRAFFIC_TOP + TRAFFIC_HEIGHT + 76 + scene.goals().size() * GOAL_HEIGHT
				+ (scene.goals().isEmpty() ? 0 : GOAL_HEIGHT);
		this.svg = new Svg(WIDTH, this.height, scene.answer(), STYLE);
	}

	/** Returns the picture as an SVG document. */
	public static String of(Scene scene) {
		return new Picture(scene).draw();
	}

	private String draw() {
		this.svg.box("page", 0, 0, WIDTH, this.height);
		this.svg.text("answer", MARGIN, 58, this.scene.answer());
		this.svg.text("cluster", MARGIN, 84, this.scene.cluster());
		Curve curve = this.scene.curve();
		double width = WIDTH - 2 * MARGIN - LABELS;
		drawStrip((curve == null) ? width : 580);
		if (curve != null) {
			drawCurves(curve);
		}
		drawTraffic(width);
		double y = TRAFFIC_TOP + TRAFFIC_HEIGHT + 56;
		for (Goal goal : this.scene.goals()) {
			this.svg.text("head " + (goal.isReached() ? "reached" : "missed"), MARGIN, y,
					goal.isReached() ? "\u2713" : "\u2717");
			this.svg.text("head", MARGIN + 22, y, goal.wanted() + ": " + goal.measured());
			y += GOAL_HEIGHT;
		}
		this.svg.text("command", MARGIN, this.height - 22, this.scene.command());
		return this.svg.end();
	}

	private void drawStrip(double width) {
		Strip strip = this.scene.strip();
		Frame frame = new Frame(MARGIN + LABELS, STRIP_TOP, width, STRIP_HEIGHT, strip.endNanos());
		frame.draw(this.svg, strip.title());
		int zones = 1 + strip.rows().stream().mapToInt(Row::zone).max().orElse(0);
		double zoneHeight = (STRIP_HEIGHT - ZONE_GAP * (zones - 1.0)) / zones;
		for (int i = 0; i < zones; i++) {
			int zone = i;
			double top = STRIP_TOP + i * (zoneHeight + ZONE_GAP);
			List<Row> rows = strip.rows().stream().filter((row) -> row.zone() == zone).toList();
			this.svg.text("end", MARGIN + LABELS - 10, top + zoneHeight / 2 + 4,
					(zones == 1) ? "all nodes" : "zone " + (zone + 1));
			for (State state : strip.legend().keySet()) {
				this.svg.path("strip " + state.look(), rows(rows, state, frame, top, zoneHeight));
			}
		}
		double x = frame.left();
		for (Map.Entry<State, String> entry : strip.legend().entrySet()) {
			this.svg.box(entry.getKey().look(), x, frame.bottom() + 38, 12, 12);
			this.svg.text("dim", x + 18, frame.bottom() + 49, entry.getValue());
			x += 44 + 6.7 * entry.getValue().length();
		}
	}

	/**
	 * Returns the outlines of all spans in which a node of a zone had the given state. If
	 * there are more nodes than pixels, some nodes are left out.
	 */
	private static CharSequence rows(List<Row> all, State state, Frame frame, double top, double height) {
		int every = Math.max(1, (int) (all.size() / height));
		int count = (all.size() + every - 1) / every;
		double rowHeight = height / Math.max(1, count);
		double gap = (rowHeight > 16) ? 2 : 0;
		StringBuilder outlines = new StringBuilder();
		for (int i = 0; i < count; i++) {
			List<Row.Span> spans = all.get(i * every).spans();
			for (int j = 0; j < spans.size(); j++) {
				if (spans.get(j).state() == state) {
					double from = frame.x(spans.get(j).fromNanos());
					double to = (j + 1 < spans.size()) ? frame.x(spans.get(j + 1).fromNanos()) : frame.right();
					outlines.append("M%s %sH%sV%sH%sz".formatted(Svg.number(from), Svg.number(top + i * rowHeight),
							Svg.number(to), Svg.number(top + (i + 1) * rowHeight - gap), Svg.number(from)));
				}
			}
		}
		return outlines;
	}

	private void drawCurves(Curve curve) {
		Frame frame = new Frame(780, STRIP_TOP, WIDTH - MARGIN - 780, STRIP_HEIGHT, curve.slowest().max() + 1);
		frame.draw(this.svg, "Nodes that " + curve.change().effect());
		StringBuilder grid = new StringBuilder();
		for (int percent = 0; percent <= 100; percent += 25) {
			double y = frame.y(percent / 100.0);
			grid.append("M%s %sH%s".formatted(Svg.number(frame.left()), Svg.number(y), Svg.number(frame.right())));
			this.svg.text("dim end", frame.left() - 8, y + 4, percent + " %");
		}
		this.svg.path("grid", grid);
		if (curve.incidents().size() > 1) {
			curve.incidents().forEach((incident) -> this.svg.path("each", line(incident, frame)));
			this.svg.text("dim", frame.left(), frame.bottom() + 49, "one line each, the median in red");
		}
		this.svg.path("chosen", line(curve.median(), frame));
	}

	/**
	 * Returns the steps by which a change reached the nodes. Steps of less than a pixel
	 * are joined.
	 */
	private static CharSequence line(Incident incident, Frame frame) {
		Samples spread = incident.spread();
		double x = frame.x(spread.quantile(0));
		StringBuilder line = new StringBuilder("M%s %s".formatted(Svg.number(x), Svg.number(frame.bottom())));
		for (int i = 1; i <= spread.size(); i++) {
			double next = frame.x(spread.quantile((double) i / spread.size()));
			if (next - x >= 1) {
				x = next;
				line.append("V%sH%s".formatted(Svg.number(frame.y((i - 1.0) / spread.size())), Svg.number(x)));
			}
		}
		return line.append('V').append(Svg.number(frame.top()));
	}

	private void drawTraffic(double width) {
		List<Traffic.Second> seconds = this.scene.traffic();
		int busiest = seconds.stream().mapToInt(Traffic.Second::max).max().orElse(0);
		double top = 1.1 * Math.max(1, Math.max(busiest, this.scene.maxBytes()));
		Frame frame = new Frame(MARGIN + LABELS, TRAFFIC_TOP, width, TRAFFIC_HEIGHT,
				Math.max(1, seconds.size()) * 1_000_000_000L);
		frame.draw(this.svg, "Bytes that a node sends in a second, over the whole run");
		StringBuilder mean = new StringBuilder("M%s %s".formatted(Svg.number(frame.left()), frame.bottom()));
		StringBuilder most = new StringBuilder();
		for (int i = 0; i < seconds.size(); i++) {
			String x = Svg.number(frame.x(i * 1_000_000_000L));
			mean.append("L%s %s".formatted(x, Svg.number(frame.y(seconds.get(i).mean() / top))));
			most.append((i == 0) ? 'M' : 'L')
				.append(x)
				.append(' ')
				.append(Svg.number(frame.y(seconds.get(i).max() / top)));
		}
		this.svg.path("mean", mean.append("V").append(frame.bottom()).append('z'));
		this.svg.path("busiest", most);
		int marked = busiest;
		String legend = "";
		if (this.scene.maxBytes() > 0) {
			marked = this.scene.maxBytes();
			legend = "dashed: the limit \u00b7 ";
			this.svg.path("limit", "M%s %sH%s".formatted(Svg.number(frame.left()), Svg.number(frame.y(marked / top)),
					Svg.number(frame.right())));
		}
		this.svg.text("dim end", frame.left() - 8, frame.y(marked / top) + 4, kilobytes(marked));
		this.svg.text("dim end", frame.left() - 8, frame.bottom() + 4, "0");
		double average = seconds.stream().mapToDouble(Traffic.Second::mean).average().orElse(0);
		this.svg.text("dim end", frame.right(), frame.top() - 13, legend + "line: the busiest node, at most "
				+ kilobytes(busiest) + " \u00b7 area: the mean, " + kilobytes(average));
	}

	private static String kilobytes(double bytes) {
		return (bytes < 1000) ? String.format(Locale.ROOT, "%.0f B", bytes)
				: String.format(Locale.ROOT, (bytes < 10_000) ? "%.1f KB" : "%.0f KB", bytes / 1000);
	}

}
