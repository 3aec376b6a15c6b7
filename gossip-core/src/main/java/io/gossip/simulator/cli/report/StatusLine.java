package io.gossip.simulator.cli.report;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A line on the terminal that shows the progress of a long run. Each text overwrites the
 * one before. The class is thread-safe.
 */
public final class StatusLine {

	private static final long FIRST_NANOS = Duration.ofSeconds(2).toNanos();

	private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

	private static final int COLUMNS = 100;

	private final PrintStream out;

	private final boolean visible;

	private final LongSupplier clockNanos;

	private final long startNanos;

	private long nextNanos;

	private boolean dirty;

	/**
	 * Creates the line without writing it.
	 * @param out the stream to write to
	 * @param visible whether the stream is a terminal; if not, nothing is written
	 * @param clockNanos the real time
	 */
	public StatusLine(PrintStream out, boolean visible, LongSupplier clockNanos) {
		this.out = out;
		this.visible = visible;
		this.clockNanos = clockNanos;
		this.startNanos = clockNanos.getAsLong();
		this.nextNanos = this.startNanos + FIRST_NANOS;
	}

	/** Returns the real time since the line was created. */
	public long waitedNanos() {
		return this.clockNanos.getAsLong() - this.startNanos;
	}

	/**
	 * Shows a text. Does nothing in the first two seconds, or if the last text was shown
	 * less than a second ago.
	 */
	public synchronized void show(Supplier<String> status) {
		if (!this.visible || this.clockNanos.getAsLong() - this.nextNanos < 0) {
			return;
		}
		write(status.get());
		this.dirty = true;
		this.nextNanos = this.clockNanos.getAsLong() + INTERVAL_NANOS;
	}

	/** Erases the line before other output is printed. */
	public synchronized void clear() {
		if (this.dirty) {
			write("");
			this.out.print('\r');
			this.out.flush();
			this.dirty = false;
		}
	}

	private void write(String text) {
		this.out.print('\r' + text + " ".repeat(Math.max(0, COLUMNS - text.length())));
		this.out.flush();
	}

}
