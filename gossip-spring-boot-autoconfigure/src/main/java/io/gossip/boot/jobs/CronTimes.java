package io.gossip.boot.jobs;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.BitSet;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * The times of a cron expression in a time zone. As in Unix cron, an expression that
 * names times of day follows the wall clock: a time that the clocks skip comes when they
 * jump, and one that they repeat comes only the first time. Any other expression
 * describes an interval, which goes on through a change of the clocks.
 */
final class CronTimes {

	private static final int HOURS_PER_DAY = 24;

	private final CronExpression expression;

	private final ZoneId zone;

	private final boolean followsWallClock;

	CronTimes(CronExpression expression, ZoneId zone) {
		this.expression = expression;
		this.zone = zone;
		this.followsWallClock = namesTimesOfDay(expression);
	}

	/**
	 * Returns whether an expression leaves out some hours, and fires once in each of the
	 * others. Its first day tells, because all its days have the same local times.
	 */
	private static boolean namesTimesOfDay(CronExpression expression) {
		BitSet hours = new BitSet();
		LocalDateTime first = expression.next(LocalDate.EPOCH.atTime(LocalTime.MAX));
		LocalDateTime time = first;
		while (first != null && time != null && time.toLocalDate().equals(first.toLocalDate())) {
			if (hours.get(time.getHour())) {
				return false;
			}
			hours.set(time.getHour());
			time = expression.next(time);
		}
		return hours.cardinality() < HOURS_PER_DAY;
	}

	/** Returns the first time after a given one, or null if there is none. */
	@Nullable Instant next(Instant after) {
		if (!this.followsWallClock) {
			ZonedDateTime next = this.expression.next(after.atZone(this.zone));
			return (next != null) ? next.toInstant() : null;
		}
		LocalDateTime next = this.expression.next(LocalDateTime.ofInstant(after, this.zone));
		// In a repeated hour, a later local time may already have come.
		while (next != null && !instantOf(next).isAfter(after)) {
			next = this.expression.next(next);
		}
		return (next != null) ? instantOf(next) : null;
	}

	private Instant instantOf(LocalDateTime time) {
		ZoneOffsetTransition change = this.zone.getRules().getTransition(time);
		return (change != null && change.isGap()) ? change.getInstant() : time.atZone(this.zone).toInstant();
	}

}
