package io.gossip.simulator.cli.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.cli.report.Figure;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.cli.report.Samples;
import io.gossip.simulator.internal.statistics.Statistics;

/** Measures the traffic of all nodes. */
public final class LoadFigures {

	/**
	 * The maximum number of bytes that a node of a running cluster should send within a
	 * second. Cold starts need more.
	 */
	public static final int MAX_BYTES_IN_ONE_SECOND = 50_000;

	private LoadFigures() {
	}

	/**
	 * Returns the traffic since the last reset of the statistics.
	 * @param statistics the statistics to read
	 * @param nodes the number of nodes
	 * @param zones the number of zones
	 * @param nanos the time since that reset
	 */
	static Report of(Statistics statistics, int nodes, int zones, long nanos) {
		double seconds = nanos / 1e9;
		Samples bytes = new Samples();
		Samples messages = new Samples();
		for (int i = 0; i < nodes; i++) {
			bytes.add(statistics.bytesSent(i));
			messages.add(statistics.messagesSent(i));
		}
		List<Figure.Part> bytesByClass = new ArrayList<>();
		List<Figure.Part> messagesByClass = new ArrayList<>();
		List<Figure.Part> crossZoneByClass = new ArrayList<>();
		for (TrafficClass of : TrafficClass.values()) {
			String key = of.name().toLowerCase(Locale.ROOT);
			double classBytes = IntStream.range(0, nodes).mapToLong((node) -> statistics.bytesSent(node, of)).sum();
			double classMessages = IntStream.range(0, nodes)
				.mapToLong((node) -> statistics.messagesSent(node, of))
				.sum();
			bytesByClass.add(Report.part(key, classBytes / nodes / seconds));
			messagesByClass.add(Report.part(key, classMessages / nodes / seconds));
			crossZoneByClass.add(Report.part(key, statistics.bytesBetweenZones(of) / (double) nodes / seconds));
		}
		Report report = new Report();
		report.answer(String.format(Locale.ROOT, "Each node sends %,.0f B a second", bytes.mean() / seconds));
		if (zones > 1) {
			report.parts("bytesToOtherZonesPerNodePerSecond", crossZoneByClass);
		}
		report.load("bytesPerNodePerSecond", bytes, seconds, bytesByClass);
		report.load("messagesPerNodePerSecond", messages, seconds, messagesByClass);
		report.number("bytesInOneSecondMax", statistics.bursts().max());
		return report;
	}

}
