package io.gossip.simulator.cli.report;

import java.util.List;

/**
 * One line of a report.
 *
 * @param name the name of the measurement
 * @param parts its value, or several named values
 */
public record Figure(String name, List<Part> parts) {

	/**
	 * One value of a figure.
	 *
	 * @param key the name of the value, or empty if it is the only one
	 * @param value a decimal number or a word
	 * @param isWord whether the value is a word
	 */
	public record Part(String key, String value, boolean isWord) {
	}

}
