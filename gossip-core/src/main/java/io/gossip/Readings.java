package io.gossip;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The readings of one shared gauge of one service, as this node knows them. In a cluster
 * of up to 100 members, these are the readings of all instances that share the gauge. In
 * a larger one, they are a sample that favors the ten highest, from which the methods
 * estimate their results. Any reading may then be missing, even in a small service, so
 * check {@link #coverage()}. This class is immutable.
 */
public final class Readings {

	/** These readings travel with priority, so they are not part of the sample. */
	private static final int HIGHEST = 10;

	/** The readings, the highest first. */
	private final List<Reading> readings;

	private final Map<NodeId, Reading> byMember = new HashMap<>();

	private final int instances;

	private final int unsampled;

	/**
	 * Creates a complete set of readings, for example for use in tests.
	 * @param readings the readings, at most one per member
	 * @param instances the total number of instances of the service
	 */
	public Readings(List<Reading> readings, int instances) {
		this(readings, instances, 0);
	}

	/**
	 * Creates a sample of readings.
	 * @param readings the readings, at most one per member
	 * @param instances the total number of instances of the service
	 * @param unsampled the number of instances that the sample does not include
	 * @hidden
	 */
	@Internal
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
	 * Returns up to {@code count} of the highest known readings. The top ten spread with
	 * priority, but a higher one may be missing unless the {@link #coverage()} is 1.
	 */
	public List<Reading> top(int count) {
		return this.readings.subList(0, Math.min(count, this.readings.size()));
	}

	/** Returns the reading of a member, or empty if it is unknown. */
	public Optional<Reading> of(Member member) {
		return Optional.ofNullable(this.byMember.get(member.id()));
	}

	/**
	 * Returns the sum over the whole service, which is an estimate in a large cluster.
	 * The readings are from different moments, so work that is moving between instances
	 * can count twice or not at all.
	 */
	public double sum() {
		return this.readings.stream().mapToDouble(Reading::value).sum() + this.unsampled * sampleMean();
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

	/**
	 * Returns the mean over the instances that have a reading, or {@code NaN} if none
	 * has.
	 */
	public double mean() {
		return sum() / count();
	}

	/**
	 * Returns a quantile of the readings, or {@code NaN} if there are none.
	 * @param share the quantile, from 0 to 1, such as 0.5 for the median
	 * @throws IllegalArgumentException if {@code share} is outside that range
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

	/**
	 * Returns the fraction of the service's instances whose reading is known, from 0 to
	 * 1.
	 */
	public double coverage() {
		return (this.instances > 0) ? Math.min(1, (double) this.readings.size() / this.instances) : 0;
	}

	@Override
	public String toString() {
		return this.readings.size() + " readings of " + this.instances + " instances";
	}

}
