package io.gossip.spi;

import java.time.Instant;
import java.util.function.Function;

import io.gossip.ClusterJobs;
import org.jspecify.annotations.Nullable;

/**
 * An argument of {@link ClusterJobs#schedule} that the status of the job can show.
 *
 * @param description the calendar in words, such as its cron expression
 * @param nextTime computes its times
 */
public record DescribedCalendar(String description,
		Function<Instant, @Nullable Instant> nextTime) implements Function<Instant, @Nullable Instant> {

	@Override
	public @Nullable Instant apply(Instant time) {
		return this.nextTime.apply(time);
	}

}
