package io.gossip.boot.cache;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import io.gossip.Codec;
import org.jspecify.annotations.Nullable;

/**
 * A message that tells other instances to evict keys from a cache, or to clear it.
 *
 * @param clear why the cache is cleared, or null if only keys are evicted
 * @param keys the keys, as {@link KeyCodec} encodes them
 */
record Invalidation(@Nullable ClearCause clear, List<ByteBuffer> keys) {

	static final Codec<Invalidation> CODEC = Codec.of(Invalidation::encode, Invalidation::decode);

	/** The causes that are sent. Their codes begin with 1, and 0 announces keys. */
	private static final List<ClearCause> CAUSES = List.of(ClearCause.REQUESTED, ClearCause.KEY, ClearCause.OVERLOAD);

	static Invalidation of(ClearCause cause) {
		return new Invalidation(cause, List.of());
	}

	private byte[] encode() {
		ByteBuffer out = ByteBuffer.allocate(1 + this.keys.stream().mapToInt((key) -> 2 + key.remaining()).sum());
		out.put((byte) ((this.clear != null) ? 1 + CAUSES.indexOf(this.clear) : 0));
		this.keys.forEach((key) -> out.putShort((short) key.remaining()).put(key.duplicate()));
		return out.array();
	}

	/** The topic reports a message that cannot be decoded as lost. */
	private static Invalidation decode(byte[] bytes) {
		ByteBuffer in = ByteBuffer.wrap(bytes);
		int code = in.get();
		List<ByteBuffer> keys = new ArrayList<>();
		while (in.hasRemaining()) {
			int length = Short.toUnsignedInt(in.getShort());
			if (length > KeyCodec.MAX_BYTES) {
				throw new IllegalArgumentException(
						"A cache key has " + length + " bytes, but the limit is " + KeyCodec.MAX_BYTES);
			}
			byte[] key = new byte[length];
			in.get(key);
			keys.add(ByteBuffer.wrap(key));
		}
		return new Invalidation((code != 0) ? CAUSES.get(code - 1) : null, keys);
	}

}
