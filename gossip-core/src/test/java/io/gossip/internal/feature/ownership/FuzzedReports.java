package io.gossip.internal.feature.ownership;

import java.io.IOException;
import java.util.List;

import io.gossip.Member;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.support.DataStreams;

import static org.assertj.core.api.Assertions.assertThat;

/** The reports of ownership as a fuzz target. */
public final class FuzzedReports {

	private FuzzedReports() {
	}

	/** Checks that a report is either refused, or can be passed on unchanged. */
	public static void decode(byte[] input) throws IOException {
		OwnershipReport report;
		try {
			report = OwnershipReport.decode(input);
		}
		catch (IOException ex) {
			return;
		}
		assertThat(OwnershipReport.decode(report.encode())).isEqualTo(report);
	}

	/** Returns the body of the direct message that carries a report in one part. */
	public static byte[] message(Member sender, Member receiver, byte[] report) {
		return MessageBody.encodeReserved(OwnershipCoordinator.TOPIC, DataStreams.toBytes((out) -> {
			for (Member member : List.of(sender, receiver)) {
				out.writeLong(member.id().value());
				out.writeInt(member.startId());
			}
			// The serial number and the index are 0, and the count is 1.
			out.writeInt(0);
			out.writeShort(1);
			out.write(report);
		}));
	}

}
