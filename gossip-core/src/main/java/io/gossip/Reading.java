package io.gossip;

import java.time.Duration;

/**
 * A reading of a shared gauge.
 *
 * @param member the member that has made the reading
 * @param value the value, rounded to three digits
 * @param age how long ago the reading was made
 */
public record Reading(Member member, double value, Duration age) {
}
