package io.gossip;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The readings of one shared gauge that this node knows. In a cluster of up to about a
 * hundred members, these are the readings of all members that share the gauge. In a
 * larger one, they are a random sample. Instances are immutable.
 */
public final class Readings {

	/** The readings, the highest first. */
	private final List<Reading> readings;

	private final Map<NodeId, Reading> byMember = new HashMap<>();

	private final int members;

	/**
	 * Creates readings, for example for tests of code that uses them.
	 * @param readings the readings, at most one of each member
	 * @param members the number of all members of the cluster
	 */
	public Readings(List<Reading> readings, int members) {
		this.readings = readings.stream().sorted(Comparator.comparingDouble(Reading::value).reversed()).toList();
		this.readings.forEach((reading) -> this.byMember.put(reading.member().id(), reading));
		this.members = members;
	}

	/** Returns all known readings, the highest first. */
	public List<Reading> all() {
		return this.readings;
	}

	/** Returns the highest readings, at most this many. */
	public List<Reading> top(int count) {
		return this.readings.subList(0, Math.min(count, this.readings.size()));
	}

	/** Returns the reading of a member, empty if it is not known. */
	public Optional<Reading> of(Member member) {
		return Optional.ofNullable(this.byMember.get(member.id()));
	}

	/**
	 * Returns the sum of the known readings. If {@link #coverage()} is below 1, the sum
	 * over all members is higher.
	 */
	public double sum() {
		return this.readings.stream().mapToDouble(Reading::value).sum();
	}

	/** Returns the mean of the known readings, {@code NaN} if there are none. */
	public double mean() {
		return sum() / this.readings.size();
	}

	/**
	 * Returns a quantile of the known readings, {@code NaN} if there are none.
	 * @param share the share of the readings that are at most as high, 0 to 1. For
	 * example, 0.5 returns the median
	 * @throws IllegalArgumentException if the share is not within 0 to 1
	 */
	public double quantile(double share) {
		if (!(share >= 0 && share <= 1)) {
			throw new IllegalArgumentException("the share of a quantile must be 0 to 1, not " + share);
		}
		int size = this.readings.size();
		int below = (int) Math.min(Math.ceil(share * size), size);
		return (size == 0) ? Double.NaN : this.readings.get(size - Math.max(1, below)).value();
	}

	/** Returns the share of all members whose reading is known, 0 to 1. */
	public double coverage() {
		return (this.members > 0) ? Math.min(1, (double) this.readings.size() / this.members) : 0;
	}

	@Override
	public String toString() {
		return this.readings.size() + " readings of " + this.members + " members";
	}

}
