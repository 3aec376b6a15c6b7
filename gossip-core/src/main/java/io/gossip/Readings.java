package io.gossip;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The readings of one shared gauge of one service, as this node knows them. In a cluster
 * of up to 100 members, these are the readings of all instances that share the gauge. In
 * a larger one, they are the ten highest and a random sample of the rest, from which the
 * methods estimate their results. Instances are immutable.
 */
public final class Readings {

	/** These readings travel with priority, so they are not part of the sample. */
	private static final int HIGHEST = 10;

	/** The number of standard errors in a confidence interval of 95 %. */
	private static final double CONFIDENCE = 1.96;

	/** The readings, the highest first. */
	private final List<Reading> readings;

	private final Map<NodeId, Reading> byMember = new HashMap<>();

	private final int instances;

	private final int unsampled;

	/**
	 * Creates complete readings, for example for tests of code that uses them.
	 * @param readings the readings, at most one of each member
	 * @param instances the number of all instances of the service
	 */
	public Readings(List<Reading> readings, int instances) {
		this(readings, instances, 0);
	}

	/**
	 * Creates readings that are a sample.
	 * @param readings the readings, at most one of each member
	 * @param instances the number of all instances of the service
	 * @param unsampled how many of them the sample does not include
	 */
	public Readings(List<Reading> readings, int instances, int unsampled) {
		this.readings = readings.stream().sorted(Comparator.comparingDouble(Reading::value).reversed()).toList();
		this.readings.forEach((reading) -> this.byMember.put(reading.member().id(), reading));
		this.instances = instances;
		this.unsampled = unsampled;
	}

	/** Returns all known readings, the highest first. */
	public List<Reading> all() {
		return this.readings;
	}

	/**
	 * Returns the highest readings, at most this many. In a cluster of any size, up to
	 * ten are those of the whole service.
	 */
	public List<Reading> top(int count) {
		return this.readings.subList(0, Math.min(count, this.readings.size()));
	}

	/** Returns the reading of a member, empty if it is not known. */
	public Optional<Reading> of(Member member) {
		return Optional.ofNullable(this.byMember.get(member.id()));
	}

	/**
	 * Returns the sum over the whole service, which is an estimate in a large cluster.
	 */
	public double sum() {
		return this.readings.stream().mapToDouble(Reading::value).sum() + this.unsampled * sampleMean();
	}

	/**
	 * Returns how far {@link #sum()} may be off because it is an estimate: half the width
	 * of its 95 % confidence interval. That is 0 if no reading is missing, and infinite
	 * if there is no sample. It does not cover the age and the rounding of the readings,
	 * nor any bias of the sample. Among 10,000 members, the sum is a few percent further
	 * off.
	 */
	public double sumError() {
		int size = sampleSize();
		if (this.unsampled == 0 || size < 2) {
			return (this.unsampled == 0) ? 0 : Double.POSITIVE_INFINITY;
		}
		double mean = sampleMean();
		double squares = sample().stream().mapToDouble((each) -> each.value() * each.value()).sum();
		double variance = Math.max(0, squares - size * mean * mean) / (size - 1);
		return CONFIDENCE * Math.sqrt(variance * this.unsampled * (size + this.unsampled) / size);
	}

	private List<Reading> sample() {
		return this.readings.subList(Math.min(HIGHEST, this.readings.size()), this.readings.size());
	}

	/** Includes the instances that are known to have no reading, which add nothing. */
	private int sampleSize() {
		return this.instances - this.unsampled - top(HIGHEST).size();
	}

	private double sampleMean() {
		return sample().isEmpty() ? 0 : sample().stream().mapToDouble(Reading::value).sum() / sampleSize();
	}

	/** Returns how many instances each reading of the sample stands for. */
	private double weight() {
		return sample().isEmpty() ? 1 : 1 + (double) this.unsampled / sampleSize();
	}

	private double count() {
		return top(HIGHEST).size() + weight() * sample().size();
	}

	/** Returns the mean of the instances that have a reading, {@code NaN} if none has. */
	public double mean() {
		return sum() / count();
	}

	/**
	 * Returns a quantile of the readings, {@code NaN} if there are none.
	 * @param share the share of the readings that are at most as high, 0 to 1. For
	 * example, 0.5 returns the median
	 * @throws IllegalArgumentException if the share is not within 0 to 1
	 */
	public double quantile(double share) {
		if (!(share >= 0 && share <= 1)) {
			throw new IllegalArgumentException("the share of a quantile must be 0 to 1, not " + share);
		}
		double higher = Math.max(0, count() - Math.ceil(share * count()));
		int index = (int) ((higher <= HIGHEST) ? higher : HIGHEST + (higher - HIGHEST) / weight());
		return this.readings.isEmpty() ? Double.NaN
				: this.readings.get(Math.min(index, this.readings.size() - 1)).value();
	}

	/** Returns the share of the service's instances whose reading is known, 0 to 1. */
	public double coverage() {
		return (this.instances > 0) ? Math.min(1, (double) this.readings.size() / this.instances) : 0;
	}

	@Override
	public String toString() {
		return this.readings.size() + " readings of " + this.instances + " instances";
	}

}
