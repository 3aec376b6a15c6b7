package io.gossip;

import java.time.Duration;

/**
 * One member's value of a shared gauge.
 *
 * @param member the member that took the reading
 * @param value the value, rounded to three significant digits
 * @param age how long ago the reading was taken
 */
public record Reading(Member member, double value, Duration age) {
}
