package io.gossip.internal.protocol.send;

/**
 * An allowance that refills at a steady rate. In any period, {@link #tryTake} grants at
 * most the rate times the period, plus the capacity.
 */
public final class TokenBucket {

	private static final double SECOND_NANOS = 1e9;

	private double perSecond;

	private double capacity;

	private double tokens;

	private long filledNanos;

	private boolean started;

	/**
	 * Creates a full bucket.
	 * @param perSecond the number of tokens that are added per second, more than zero
	 * @param capacity the maximum number of tokens
	 */
	public TokenBucket(double perSecond, double capacity) {
		this.perSecond = perSecond;
		this.capacity = capacity;
		this.tokens = capacity;
	}

	/** Changes the rate and the capacity. */
	public void retune(long nowNanos, double newPerSecond, double newCapacity) {
		fill(nowNanos);
		this.perSecond = newPerSecond;
		this.capacity = newCapacity;
	}

	/** Returns the maximum number of tokens. */
	double capacity() {
		return this.capacity;
	}

	/**
	 * Takes tokens if there are enough.
	 * @return whether the tokens were taken
	 */
	public boolean tryTake(long nowNanos, double amount) {
		fill(nowNanos);
		if (this.tokens < amount) {
			return false;
		}
		this.tokens -= amount;
		return true;
	}

	/**
	 * Takes tokens even if there are not enough. This is for costs that are known only
	 * afterwards. If the number of tokens becomes negative, the next caller waits longer.
	 */
	public void take(long nowNanos, double amount) {
		fill(nowNanos);
		this.tokens -= amount;
	}

	/**
	 * Returns how long to wait until there are enough tokens, or 0 if there are.
	 * @param amount the number of tokens, at most the capacity
	 */
	public long waitNanos(long nowNanos, double amount) {
		fill(nowNanos);
		double missing = amount - this.tokens;
		return (missing <= 0) ? 0 : (long) Math.ceil(missing / this.perSecond * SECOND_NANOS);
	}

	private void fill(long nowNanos) {
		if (this.started) {
			double gained = (nowNanos - this.filledNanos) / SECOND_NANOS * this.perSecond;
			this.tokens = Math.min(this.capacity, this.tokens + gained);
		}
		this.started = true;
		this.filledNanos = nowNanos;
	}

}
