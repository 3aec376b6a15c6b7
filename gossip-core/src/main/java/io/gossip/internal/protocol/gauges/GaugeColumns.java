package io.gossip.internal.protocol.gauges;

/**
 * The gauges that this node or other members share. Each has a column in the
 * {@link GaugeTable}. If no new reading of a gauge arrives for a while, another gauge can
 * have its column.
 */
final class GaugeColumns {

	/** The maximum number of gauges. This node ignores the readings of further ones. */
	static final int MAX = 16;

	/** The result if a gauge has no column. */
	static final int NONE = -1;

	/**
	 * By column: the gauge's number, a hash of its name. It is valid only while the
	 * column is in use.
	 */
	private final int[] gauges = new int[MAX];

	/** By column: when the newest reading was made. */
	private final long[] usedNanos = new long[MAX];

	/** One bit for each column that is in use. */
	private int used;

	private final long retentionNanos;

	GaugeColumns(long retentionNanos) {
		this.retentionNanos = retentionNanos;
	}

	/** Returns the number of columns in use. */
	int count() {
		return Integer.bitCount(this.used);
	}

	boolean isUsed(int column) {
		return (this.used & (1 << column)) != 0;
	}

	/** Returns the number of the gauge in a column. */
	int gauge(int column) {
		return this.gauges[column];
	}

	/** Returns the column of a gauge, {@link #NONE} if it has none. */
	int find(int gauge) {
		for (int column = 0; column < MAX; column++) {
			if (isUsed(column) && this.gauges[column] == gauge) {
				return column;
			}
		}
		return NONE;
	}

	/**
	 * Gives a gauge a free column. Returns the column, {@link #NONE} if all are in use.
	 * @param madeNanos when its first reading was made
	 */
	int add(long madeNanos, int gauge) {
		int column = Integer.numberOfTrailingZeros(~this.used);
		if (column >= MAX) {
			return NONE;
		}
		this.used |= 1 << column;
		this.gauges[column] = gauge;
		this.usedNanos[column] = madeNanos;
		return column;
	}

	/** Records when a reading in a column was made, so that the column stays in use. */
	void use(int column, long madeNanos) {
		if (madeNanos - this.usedNanos[column] > 0) {
			this.usedNanos[column] = madeNanos;
		}
	}

	/** Frees the columns whose last reading is too old. */
	void expire(long nowNanos) {
		for (int rest = this.used; rest != 0; rest &= rest - 1) {
			int column = Integer.numberOfTrailingZeros(rest);
			if (nowNanos - this.usedNanos[column] > this.retentionNanos) {
				this.used &= ~(1 << column);
			}
		}
	}

}
