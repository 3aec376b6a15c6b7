package io.gossip.simulator.internal.network;

import java.util.Arrays;

/** Stores the packets that are on their way. Each packet is identified by a handle. */
public final class PacketSlab {

	/** The handle that stands for "no packet". */
	public static final int NONE = -1;

	private final Slots<byte[]> packets = new Slots<>();

	private final boolean scribbles;

	/**
	 * Creates an empty store.
	 * @param scribbles whether to overwrite released packets, so that tests detect an
	 * engine that still reads them
	 */
	public PacketSlab(boolean scribbles) {
		this.scribbles = scribbles;
	}

	/** Returns how many packets are on their way. */
	public int live() {
		return this.packets.size();
	}

	/** Stores a copy of the bytes and returns its handle. */
	public int store(byte[] source, int offset, int length) {
		return this.packets.add(Arrays.copyOfRange(source, offset, offset + length));
	}

	/** Stores a copy of a packet and returns its handle. */
	public int copy(int handle) {
		return this.packets.add(bytes(handle).clone());
	}

	public byte[] bytes(int handle) {
		return this.packets.get(handle);
	}

	public int length(int handle) {
		return bytes(handle).length;
	}

	public void release(int handle) {
		byte[] packet = this.packets.take(handle);
		if (this.scribbles) {
			Arrays.fill(packet, (byte) 0xA5);
		}
	}

}
