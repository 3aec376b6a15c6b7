package io.gossip.internal.transport;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class FrameAssemblerTests {

	private static final int MAX = 8192;

	private final FrameAssembler assembler = new FrameAssembler(MAX);

	private final List<byte[]> frames = new ArrayList<>();

	private boolean feed(ByteBuf bytes) {
		return this.assembler.feed(bytes, new byte[MAX], (buffer, offset, length) -> {
			this.frames.add(Arrays.copyOfRange(buffer, offset, offset + length));
			return true;
		});
	}

	@Test
	void framesAreReassembledFromPiecesOfAnySize() {
		Random random = new Random(11);
		List<byte[]> sent = new ArrayList<>();
		ByteBuf connection = Unpooled.buffer();
		for (int i = 0; i < 200; i++) {
			byte[] frame = new byte[1 + random.nextInt((i % 10 == 0) ? MAX : 100)];
			random.nextBytes(frame);
			sent.add(frame);
			connection.writeInt(frame.length).writeBytes(frame);
		}
		while (connection.isReadable()) {
			int cut = 1 + random.nextInt((random.nextBoolean()) ? 7 : 20_000);
			assertThat(feed(connection.readSlice(Math.min(cut, connection.readableBytes())))).isTrue();
		}
		assertThat(this.frames).containsExactlyElementsOf(sent);
		assertThat(this.assembler.bytesHeld()).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, MAX + 1, Integer.MAX_VALUE, Integer.MIN_VALUE })
	void aFrameOfInvalidLengthIsRefused(int length) {
		assertThat(feed(Unpooled.buffer().writeInt(length).writeBytes(new byte[10]))).isFalse();
		assertThat(this.frames).isEmpty();
	}

	@Test
	void memoryGrowsWithTheReceivedBytesNotWithTheAnnouncedLength() {
		feed(Unpooled.buffer().writeInt(MAX));
		assertThat(this.assembler.bytesHeld()).isZero();
		feed(Unpooled.buffer().writeBytes(new byte[10]));
		assertThat(this.assembler.bytesHeld()).isLessThan(1024);
	}

	@Test
	void noMoreFramesAreDeliveredAfterTheReceiverStops() {
		ByteBuf two = Unpooled.buffer().writeInt(1).writeByte(1).writeInt(1).writeByte(2);
		boolean isSound = this.assembler.feed(two, new byte[MAX], (buffer, offset, length) -> {
			this.frames.add(Arrays.copyOfRange(buffer, offset, offset + length));
			return false;
		});
		assertThat(isSound).isTrue();
		assertThat(this.frames).hasSize(1);
	}

	@Test
	void anEmptyFrameIsSkipped() {
		assertThat(feed(Unpooled.buffer().writeInt(0).writeInt(1).writeByte('x').writeInt(0))).isTrue();
		assertThat(this.frames).hasSize(1);
	}

}
