package io.gossip.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Writes the results of the scale tests into a document: one row for each scenario, with
 * the worst result of its seeds. Every figure has an upper bound, so the worst result is
 * the largest.
 */
final class ScaleTable {

	private static final Pattern FIGURE = Pattern.compile("\\*\\*([-0-9.,]+)\\*\\*");

	private ScaleTable() {
	}

	/**
	 * Replaces the table in a document.
	 * @param args the file with the rows that the scale tests have written, and the
	 * document
	 * @throws IOException if one of them cannot be read or written
	 */
	public static void main(String[] args) throws IOException {
		Path document = Path.of(args[1]);
		Files.writeString(document,
				replaced(Files.readString(document), "scale", markdown(Files.readAllLines(Path.of(args[0])))));
	}

	/** Returns the text with another table between the marks of the given name. */
	static String replaced(String text, String name, String table) {
		String beginMark = "<!-- " + name + ": begin -->\n";
		String endMark = "<!-- " + name + ": end -->\n";
		int begin = text.indexOf(beginMark);
		int end = text.indexOf(endMark);
		if (begin < 0 || end < begin) {
			throw new IllegalArgumentException("the text has no lines " + beginMark.trim() + " and " + endMark.trim());
		}
		return text.substring(0, begin + beginMark.length()) + table + text.substring(end);
	}

	/**
	 * Returns a table with one row for each scenario, in the order of their first rows.
	 */
	static String markdown(List<String> rows) {
		Map<String, List<String>> figures = new LinkedHashMap<>();
		Map<String, TreeSet<Integer>> seeds = new LinkedHashMap<>();
		for (String row : rows) {
			String[] cells = row.split("\\|");
			String scenario = cells[1].trim();
			seeds.computeIfAbsent(scenario, (key) -> new TreeSet<>()).addAll(seeds(cells[2].trim()));
			figures.merge(scenario, List.of(cells[3].trim()), ScaleTable::appended);
		}
		StringBuilder table = new StringBuilder("| scenario | the worst of the seeds | seeds |\n|---|---|---|\n");
		figures.forEach((scenario, each) -> table
			.append("| %s | %s | %s |\n".formatted(scenario, worst(each), text(seeds.get(scenario)))));
		return table.toString().replace(System.lineSeparator(), "\n");
	}

	private static List<String> appended(List<String> some, List<String> more) {
		List<String> all = new ArrayList<>(some);
		all.addAll(more);
		return all;
	}

	/** Reads one seed, or a range such as {@code 1 to 20}. */
	private static List<Integer> seeds(String cell) {
		String[] ends = cell.split(" to ");
		return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
			.boxed()
			.toList();
	}

	private static String text(TreeSet<Integer> seeds) {
		if (seeds.size() > 2 && seeds.size() == seeds.last() - seeds.first() + 1) {
			return seeds.first() + " to " + seeds.last();
		}
		StringBuilder text = new StringBuilder();
		seeds.forEach((seed) -> text.append(text.isEmpty() ? "" : ", ").append(seed));
		return text.toString();
	}

	/**
	 * Returns the first text, with each figure replaced by the largest one of all texts.
	 */
	private static String worst(List<String> texts) {
		List<List<String>> figures = texts.stream()
			.map((text) -> FIGURE.matcher(text).results().map((result) -> result.group(1)).toList())
			.toList();
		int[] next = new int[1];
		return FIGURE.matcher(texts.get(0)).replaceAll((MatchResult result) -> {
			int index = next[0]++;
			return Matcher.quoteReplacement("**" + figures.stream()
				.map((each) -> each.get(index))
				.max((one, other) -> Double.compare(number(one), number(other)))
				.map(ScaleTable::rounded)
				.orElseThrow() + "**");
		});
	}

	/** Removes the decimals of whole numbers and of numbers from 100 on. */
	private static String rounded(String figure) {
		double value = number(figure);
		boolean saysNothing = value >= 100 || value == Math.rint(value);
		return (figure.contains(".") && saysNothing) ? String.format(Locale.ROOT, "%,d", Math.round(value)) : figure;
	}

	private static double number(String figure) {
		return Double.parseDouble(figure.replace(",", ""));
	}

}
