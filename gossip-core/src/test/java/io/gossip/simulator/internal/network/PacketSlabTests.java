package io.gossip.simulator.internal.network;

import java.util.Arrays;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PacketSlabTests {

	@Test
	void aPacketKeepsItsBytesUntilItIsReleased() {
		PacketSlab slab = new PacketSlab();
		int[] handles = new int[300];
		for (int i = 0; i < handles.length; i++) {
			byte[] source = new byte[i + 10];
			Arrays.fill(source, (byte) i);
			handles[i] = slab.store(source, 5, i);
		}
		for (int i = 0; i < handles.length; i++) {
			assertThat(slab.length(handles[i])).isEqualTo(i);
			assertThat(Arrays.copyOf(slab.bytes(handles[i]), i)).containsOnly(filled(i));
		}
	}

	private static byte[] filled(int length) {
		byte[] bytes = new byte[length];
		Arrays.fill(bytes, (byte) length);
		return bytes;
	}

	@Test
	void theHandleOfAReleasedPacketIsReused() {
		PacketSlab slab = new PacketSlab();
		int handle = slab.store(new byte[1400], 0, 1400);
		slab.release(handle);
		assertThat(slab.live()).isZero();
		assertThat(slab.store(new byte[5], 0, 5)).isEqualTo(handle);
		assertThat(slab.live()).isOne();
	}

	@Test
	void aReleasedBufferIsOverwrittenSoThatLateReadersNotice() {
		PacketSlab slab = new PacketSlab();
		int handle = slab.store(new byte[] { 1, 2, 3 }, 0, 3);
		byte[] kept = slab.bytes(handle);
		slab.release(handle);
		assertThat(kept).startsWith(0xA5, 0xA5, 0xA5);
	}

}
