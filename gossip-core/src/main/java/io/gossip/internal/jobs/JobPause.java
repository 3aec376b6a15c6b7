package io.gossip.internal.jobs;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.gossip.ClusterValue;
import io.gossip.diagnostics.JobStatus;
import org.jspecify.annotations.Nullable;

/**
 * Whether a job is paused, as a cluster value says it. A resumed job keeps its value,
 * because its next owner must know which times were skipped.
 *
 * @param active the pause, or null if there is none
 * @param changed the timestamp of the value, which orders the changes
 * @param skippedUntil when the last pause ended. No time up to then is made up.
 */
public record JobPause(JobStatus.@Nullable Pause active, Instant changed, Instant skippedUntil) {

	public static final JobPause NEVER = new JobPause(null, Instant.EPOCH, Instant.EPOCH);

	public static final String PAUSED = "paused";

	private static final Pattern RESUMED = Pattern.compile("resumed ([0-9]{1,14})");

	public static String resumed(Instant skippedUntil) {
		return "resumed " + skippedUntil.toEpochMilli();
	}

	/**
	 * A time that is too far ahead skips nothing, or the job would not run until then.
	 */
	public static JobPause of(ClusterValue value, Instant now) {
		if (value.value().equals(PAUSED)) {
			return new JobPause(new JobStatus.Pause(value.time(), value.writer(), value.user()), value.time(),
					Instant.EPOCH);
		}
		Matcher resumed = RESUMED.matcher(value.value());
		Instant until = Instant.ofEpochMilli(resumed.matches() ? Long.parseLong(resumed.group(1)) : 0);
		return new JobPause(null, value.time(), until.isAfter(now.plus(JobMemory.MAX_AHEAD)) ? Instant.EPOCH : until);
	}

	public boolean isActive() {
		return this.active != null;
	}

}
