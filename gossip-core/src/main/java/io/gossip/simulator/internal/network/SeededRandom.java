package io.gossip.simulator.internal.network;

import java.util.random.RandomGenerator;

/**
 * A small random generator (SplitMix64). Its state is a single number, so that thousands
 * of engines can each have their own.
 *
 * <p>
 * It implements methods such as {@code nextInt(bound)} itself, because their defaults in
 * {@link RandomGenerator} may return other numbers in another JDK version. A seed must
 * give the same run on all versions.
 */
public final class SeededRandom implements RandomGenerator {

	/**
	 * The system property that {@linkplain #shifted shifts} the seeds of all simulations.
	 */
	public static final String SHIFT_PROPERTY = "simulator.shift";

	private static final long GAMMA = 0x9E3779B97F4A7C15L;

	private static final double UNIT = 0x1.0p-53;

	private long state;

	public SeededRandom(long seed) {
		this.state = seed;
	}

	/**
	 * Derives the seed for one of many independent sequences of random numbers.
	 * @param seed the seed of the simulation
	 * @param stream the number of the sequence
	 * @return the seed of the sequence
	 */
	public static long derive(long seed, long stream) {
		return mix(mix(seed + GAMMA) ^ mix(stream * GAMMA + 1));
	}

	/**
	 * Returns the seed to use in place of the one that a test names, which shows whether
	 * the test passes only by luck. Each step of the shift adds a million, so that sweeps
	 * over consecutive seeds do not overlap.
	 */
	public static long shifted(long seed) {
		return seed + 1_000_000 * Long.parseLong(System.getProperty(SHIFT_PROPERTY, "0"));
	}

	static long mix(long value) {
		long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
		mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
		return mixed ^ (mixed >>> 31);
	}

	@Override
	public long nextLong() {
		this.state += GAMMA;
		return mix(this.state);
	}

	@Override
	public int nextInt() {
		return (int) (nextLong() >>> 32);
	}

	@Override
	public boolean nextBoolean() {
		return nextLong() < 0;
	}

	@Override
	public double nextDouble() {
		return (nextLong() >>> 11) * UNIT;
	}

	@Override
	public double nextDouble(double bound) {
		return nextDouble() * bound;
	}

	@Override
	public double nextDouble(double origin, double bound) {
		return origin + nextDouble() * (bound - origin);
	}

	@Override
	public int nextInt(int bound) {
		return (int) nextLong(bound);
	}

	@Override
	public int nextInt(int origin, int bound) {
		return (int) nextLong(origin, bound);
	}

	@Override
	public long nextLong(long bound) {
		if (bound <= 0) {
			throw new IllegalArgumentException("bound " + bound + " must be positive");
		}
		if (bound <= Integer.MAX_VALUE) {
			return ((nextLong() >>> 32) * bound) >>> 32;
		}
		long bits = nextLong() >>> 1;
		long value = bits % bound;
		while (bits - value + (bound - 1) < 0) {
			bits = nextLong() >>> 1;
			value = bits % bound;
		}
		return value;
	}

	@Override
	public long nextLong(long origin, long bound) {
		if (origin >= bound) {
			throw new IllegalArgumentException("origin " + origin + " must be less than bound " + bound);
		}
		long range = bound - origin;
		if (range > 0) {
			return origin + nextLong(range);
		}
		long value = nextLong();
		while (value < origin || value >= bound) {
			value = nextLong();
		}
		return value;
	}

	/** Draws from the exponential distribution with mean one. */
	@Override
	public double nextExponential() {
		return -StrictMath.log(1.0 - nextDouble());
	}

	/**
	 * Returns true with the given probability. If the probability is zero, this draws no
	 * random number, so that a kind of fault that is disabled does not change the rest of
	 * the run.
	 */
	public boolean chance(double probability) {
		return probability > 0 && nextDouble() < probability;
	}

}
