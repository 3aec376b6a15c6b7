package io.gossip.simulator.cli.picture;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Writes an SVG document. All texts are escaped. */
final class Svg {

	private final StringBuilder document = new StringBuilder();

	Svg(int width, int height, String title, String style) {
		this.document.append("""
				<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %1$d %2$d" role="img">
				<title>%s</title>
				<style>%s</style>
				""".formatted(width, height, escaped(title), style));
	}

	/** Writes a text whose look is the name of a class in the style sheet. */
	void text(String look, double x, double y, String words) {
		this.document.append("<text class=\"%s\" x=\"%s\" y=\"%s\">%s</text>\n".formatted(look, number(x), number(y),
				escaped(words)));
	}

	void path(String look, CharSequence line) {
		this.document.append("<path class=\"").append(look).append("\" d=\"").append(line).append("\"/>\n");
	}

	void box(String look, double x, double y, double width, double height) {
		this.document.append("<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\" rx=\"2\"/>\n"
			.formatted(look, number(x), number(y), number(width), number(height)));
	}

	String end() {
		return this.document.append("</svg>\n").toString();
	}

	/** Formats a length in pixels with at most one decimal. */
	static String number(double pixels) {
		BigDecimal rounded = BigDecimal.valueOf(pixels).setScale(1, RoundingMode.HALF_UP).stripTrailingZeros();
		return (rounded.signum() == 0) ? "0" : rounded.toPlainString();
	}

	private static String escaped(String text) {
		return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
	}

}
