package io.gossip.internal.feature.ownership;

import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.gossip.internal.feature.jobs.JobRecord;
import io.gossip.internal.feature.jobs.JobTerms;
import io.gossip.internal.support.DataStreams;
import org.jspecify.annotations.Nullable;

/**
 * The one message of ownership. It carries state rather than a command, so it may be
 * lost, repeated or overtaken.
 *
 * @param service the service whose keys and jobs it concerns
 * @param version a number that grows with each report of the sender
 * @param base the version of the sender's last report that the receiver has confirmed.
 * This report has only what has changed since then, or everything if the base is 0. If
 * the receiver has confirmed a forged version, that is the base of a report with
 * everything.
 * @param confirmed the version of the receiver's last report that the sender has applied
 * @param wantsReply whether the sender waits for a confirmation
 * @param ownershipState the sender's ownership state, or null if it is unchanged
 * @param records what the sender remembers of some jobs
 */
record OwnershipReport(String service, long version, long base, long confirmed, boolean wantsReply,
		@Nullable OwnershipState ownershipState, List<JobRecord> records) {

	/**
	 * Begins the optional end of a report, with the terms of jobs and the details of
	 * records.
	 */
	private static final int EXTENSION = 1;

	/**
	 * Returns whether this only copies records, outside of any exchange between peers.
	 */
	boolean isCopy() {
		return this.version == 0;
	}

	byte[] encode() {
		return DataStreams.toBytes((out) -> {
			out.writeUTF(this.service);
			out.writeLong(this.version);
			out.writeLong(this.base);
			out.writeLong(this.confirmed);
			out.writeBoolean(this.wantsReply);
			out.writeBoolean(this.ownershipState != null);
			if (this.ownershipState != null) {
				this.ownershipState.write(out);
			}
			out.writeInt(this.records.size());
			for (JobRecord record : this.records) {
				record.write(out);
			}
			writeExtension(out);
		});
	}

	private void writeExtension(DataOutput out) throws IOException {
		Map<String, JobTerms> terms = (this.ownershipState != null) ? this.ownershipState.terms() : Map.of();
		if (!terms.isEmpty()
				|| this.records.stream().anyMatch((record) -> !record.details().equals(JobRecord.Details.NONE))) {
			out.writeByte(EXTENSION);
			JobTerms.write(out, terms);
			for (JobRecord record : this.records) {
				record.details().write(out);
			}
		}
	}

	private OwnershipReport readExtension(DataInput in) throws IOException {
		Map<String, JobTerms> terms = JobTerms.read(in);
		List<JobRecord> detailed = new ArrayList<>();
		for (JobRecord record : this.records) {
			detailed.add(record.with(JobRecord.Details.read(in)));
		}
		return new OwnershipReport(this.service, this.version, this.base, this.confirmed, this.wantsReply,
				(this.ownershipState != null) ? this.ownershipState.withTerms(terms) : null, detailed);
	}

	/** Reads a report, and ignores further bytes, which a later version may add. */
	static OwnershipReport decode(byte[] bytes) throws IOException {
		DataInputStream in = DataStreams.reader(bytes);
		OwnershipReport report = new OwnershipReport(DataStreams.readService(in), in.readLong(), in.readLong(),
				in.readLong(), in.readBoolean(), in.readBoolean() ? OwnershipState.read(in) : null, new ArrayList<>());
		if (report.version < 0 || report.base < 0 || report.confirmed < 0) {
			throw new IOException("a version is negative");
		}
		for (int left = in.readInt(); left > 0; left--) {
			report.records.add(JobRecord.read(in));
		}
		return (in.read() == EXTENSION) ? report.readExtension(in) : report;
	}

}
