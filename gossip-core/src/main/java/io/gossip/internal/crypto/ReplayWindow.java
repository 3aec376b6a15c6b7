package io.gossip.internal.crypto;

/**
 * Recognizes datagrams that arrive again, for example because an attacker repeats them.
 * The sender numbers its datagrams with a counter. This class records which of the latest
 * counters have arrived, in a window of 1,024 bits (RFC 6479). One of the 16 words of the
 * window is always only partly filled, so the window covers the last 960 counters.
 */
final class ReplayWindow {

	static final int COUNTERS = 960;

	private static final int WORDS = 16;

	private final long[] seen = new long[WORDS];

	private long highest;

	/**
	 * Returns whether a counter was not received before. If a counter is so old that this
	 * is unknown, the result is false.
	 */
	boolean isFresh(long counter) {
		if (counter > this.highest) {
			return true;
		}
		return this.highest - counter <= COUNTERS && (this.seen[word(counter)] & (1L << counter)) == 0;
	}

	/** Records a fresh counter. */
	void mark(long counter) {
		long newWords = Math.min((counter >> 6) - (this.highest >> 6), WORDS);
		for (int i = 0; i < newWords; i++) {
			this.seen[word(counter - 64L * i)] = 0;
		}
		this.highest = Math.max(this.highest, counter);
		this.seen[word(counter)] |= 1L << counter;
	}

	private static int word(long counter) {
		return (int) (counter >> 6) & (WORDS - 1);
	}

}
