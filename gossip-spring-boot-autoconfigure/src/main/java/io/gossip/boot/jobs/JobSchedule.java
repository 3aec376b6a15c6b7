package io.gossip.boot.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.Subscription;
import io.gossip.boot.ClusterScheduled;

import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;

/** The schedule that a {@link ClusterScheduled} annotation describes. */
final class JobSchedule {

	private final ClusterScheduled annotation;

	private final String cron;

	private final String zone;

	private final String rate;

	/**
	 * Reads an annotation.
	 * @param placeholders resolves the placeholders in a text
	 * @throws IllegalArgumentException unless it describes exactly one schedule
	 */
	JobSchedule(ClusterScheduled annotation, UnaryOperator<String> placeholders) {
		this.annotation = annotation;
		this.cron = placeholders.apply(annotation.cron());
		this.zone = placeholders.apply(annotation.zone());
		this.rate = placeholders.apply(annotation.fixedRateString());
		if (Stream.of(!this.cron.isEmpty(), !this.rate.isEmpty(), annotation.fixedRate() != -1)
			.filter(Boolean::booleanValue)
			.count() != 1) {
			throw new IllegalArgumentException("Exactly one of cron, fixedRate and fixedRateString must be set");
		}
	}

	boolean isDisabled() {
		return this.cron.equals(Scheduled.CRON_DISABLED);
	}

	Subscription declare(ClusterJobs jobs, String name, Consumer<Instant> job) {
		if (this.cron.isEmpty()) {
			return jobs.scheduleAtFixedRate(name, rate(), job);
		}
		CronExpression expression = CronExpression.parse(this.cron);
		ZoneId zoneId = this.zone.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(this.zone, ZoneId.SHORT_IDS);
		if (expression.next(Instant.EPOCH.atZone(zoneId)) == null) {
			throw new IllegalArgumentException("The cron expression '" + this.cron + "' matches no date");
		}
		return jobs.schedule(name, (time) -> {
			ZonedDateTime next = expression.next(time.atZone(zoneId));
			return (next != null) ? next.toInstant() : null;
		}, job);
	}

	private Duration rate() {
		ChronoUnit unit = this.annotation.timeUnit().toChronoUnit();
		return this.rate.isEmpty() ? Duration.of(this.annotation.fixedRate(), unit)
				: DurationFormatterUtils.detectAndParse(this.rate, DurationFormat.Unit.fromChronoUnit(unit));
	}

}
