package io.gossip.internal.protocol.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Reads and writes numbers in a byte array, with the highest byte first. */
final class BigEndian {

	private static final VarHandle SHORTS = MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

	private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

	private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

	private BigEndian() {
	}

	/**
	 * Reads a number. If it has fewer than eight bytes, it is unsigned.
	 * @param bytes the size of the number: 1, 2, 4 or 8
	 */
	static long get(byte[] buffer, int at, int bytes) {
		return switch (bytes) {
			case Byte.BYTES -> buffer[at] & 0xFF;
			case Short.BYTES -> (short) SHORTS.get(buffer, at) & 0xFFFF;
			case Integer.BYTES -> (int) INTS.get(buffer, at) & 0xFFFFFFFFL;
			default -> (long) LONGS.get(buffer, at);
		};
	}

	/**
	 * Writes the lowest bytes of a number.
	 * @param bytes the size of the number: 1, 2, 4 or 8
	 */
	static void put(byte[] buffer, int at, long value, int bytes) {
		switch (bytes) {
			case Byte.BYTES -> buffer[at] = (byte) value;
			case Short.BYTES -> SHORTS.set(buffer, at, (short) value);
			case Integer.BYTES -> INTS.set(buffer, at, (int) value);
			default -> LONGS.set(buffer, at, value);
		}
	}

}
