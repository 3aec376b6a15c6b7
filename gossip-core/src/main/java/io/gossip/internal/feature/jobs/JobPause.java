package io.gossip.internal.feature.jobs;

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

	private static final Pattern VALUE = Pattern.compile("(paused|resumed) ([0-9]{1,14})");

	public static String paused(Instant since) {
		return "paused " + since.toEpochMilli();
	}

	public static String resumed(Instant skippedUntil) {
		return "resumed " + skippedUntil.toEpochMilli();
	}

	/**
	 * An end that is too far ahead skips nothing, or the job would not run until then.
	 */
	public static JobPause of(ClusterValue value, Instant now) {
		Matcher fields = VALUE.matcher(value.value());
		boolean isValid = fields.matches();
		Instant time = Instant.ofEpochMilli(isValid ? Long.parseLong(fields.group(2)) : 0);
		if (isValid && fields.group(1).equals("paused")) {
			return new JobPause(new JobStatus.Pause(time, value.writer(), value.user()), value.time(), Instant.EPOCH);
		}
		return new JobPause(null, value.time(),
				time.isAfter(now.plus(JobRecordTable.MAX_AHEAD)) ? Instant.EPOCH : time);
	}

	public boolean isActive() {
		return this.active != null;
	}

}
