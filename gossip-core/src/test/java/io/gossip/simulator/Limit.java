package io.gossip.simulator;

import java.math.BigDecimal;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The upper bound of a figure that a simulation measures.
 *
 * @param figure the name of the figure
 * @param max the largest value that passes
 */
record Limit(String figure, double max) {

	static Limit atMost(String figure, double max) {
		return new Limit(figure, max);
	}

	/** Fails unless the figure was measured and is within the limit. */
	void check(Double measured, String run) {
		assertThat(measured).as("%s of %s", this.figure, run).isNotNull().isLessThanOrEqualTo(this.max);
	}

	@Override
	public String toString() {
		return this.figure + " <= " + BigDecimal.valueOf(this.max).stripTrailingZeros().toPlainString();
	}

}
