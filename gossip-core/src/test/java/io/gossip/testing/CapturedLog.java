package io.gossip.testing;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Collects what is logged until it is closed. The logger of the tests skips INFO. */
public final class CapturedLog implements AutoCloseable {

	private final PrintStream systemErr = System.err;

	private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

	public CapturedLog() {
		System.setErr(new PrintStream(this.bytes, true, StandardCharsets.UTF_8));
	}

	public String text() {
		return this.bytes.toString(StandardCharsets.UTF_8);
	}

	public List<String> linesWith(String part) {
		return text().lines().filter((line) -> line.contains(part)).toList();
	}

	@Override
	public void close() {
		System.setErr(this.systemErr);
	}

}
