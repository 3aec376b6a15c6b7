package io.gossip.internal.feature.jobs;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.internal.support.DataStreams;
import io.gossip.internal.text.Names;

/**
 * What an instance states about a job that it declares.
 *
 * @param schedule its schedule in words
 * @param pauseChanged the timestamp of the last pause or resumption that the instance
 * obeys
 */
public record JobTerms(String schedule, Instant pauseChanged) {

	public static void write(DataOutput out, Map<String, JobTerms> jobs) throws IOException {
		out.writeInt(jobs.size());
		for (Map.Entry<String, JobTerms> job : jobs.entrySet()) {
			out.writeUTF(job.getKey());
			out.writeUTF(job.getValue().schedule);
			JobRecord.writeTime(out, job.getValue().pauseChanged);
		}
	}

	public static Map<String, JobTerms> read(DataInput in) throws IOException {
		Map<String, JobTerms> jobs = new TreeMap<>();
		for (int left = in.readInt(); left > 0; left--) {
			jobs.put(DataStreams.readText(in, "job", Names::isJob),
					new JobTerms(DataStreams.readText(in, "schedule", Names::isJob), JobRecord.readTime(in)));
		}
		return jobs;
	}

}
