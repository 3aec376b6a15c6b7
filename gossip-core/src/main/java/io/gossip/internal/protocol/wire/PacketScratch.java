package io.gossip.internal.protocol.wire;

/**
 * The buffer and the objects with which packets are written and read. All nodes of a
 * thread share them, because a node handles one packet at a time. With thousands of nodes
 * in a thread, they stay in the caches of the processor.
 */
public final class PacketScratch {

	final WireWriter writer;

	final PacketHeader header = new PacketHeader();

	final WireReader packet = new WireReader();

	final WireReader message = new WireReader();

	final RecordCursor record = new RecordCursor();

	/**
	 * Allocates the buffers.
	 * @param bytes the maximum size of a packet to write
	 */
	public PacketScratch(int bytes) {
		this.writer = new WireWriter(new byte[bytes]);
	}

	/** Returns the maximum size of a packet to write. */
	public int bytes() {
		return this.writer.buffer().length;
	}

}
