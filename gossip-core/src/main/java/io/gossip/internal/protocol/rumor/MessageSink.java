package io.gossip.internal.protocol.rumor;

/** Writes broadcasts to a packet. */
@FunctionalInterface
public interface MessageSink {

	/**
	 * Writes a broadcast if it fits.
	 * @param origin the member that created the broadcast
	 * @param startId the instance of that member
	 * @param sequence the sequence number within that instance
	 * @param bornNanos when the broadcast was created
	 * @param body the topic and the payload, which must not be changed
	 * @return the result
	 */
	RumorSink.Verdict accept(long origin, int startId, int sequence, long bornNanos, byte[] body);

}
