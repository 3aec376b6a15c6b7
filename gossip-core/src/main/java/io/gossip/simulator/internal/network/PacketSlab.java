package io.gossip.simulator.internal.network;

import java.util.Arrays;

/** Stores the packets that are on their way. Each packet is identified by a handle. */
public final class PacketSlab {

	/** The handle that stands for "no packet". */
	public static final int NONE = -1;

	private final Slots<byte[]> packets = new Slots<>();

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

	/**
	 * Removes a packet and overwrites its bytes, as the real transport does with the next
	 * packet, so that tests detect code that still reads them.
	 */
	public void release(int handle) {
		Arrays.fill(this.packets.take(handle), (byte) 0xA5);
	}

}
