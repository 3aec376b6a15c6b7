package io.gossip.internal.ownership;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Adapts {@link DataOutput} and {@link DataInput} to arrays. */
final class Bytes {

	private Bytes() {
	}

	static byte[] of(Content content) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try {
			content.write(new DataOutputStream(bytes));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

	static DataInputStream reader(byte[] bytes) {
		return new DataInputStream(new ByteArrayInputStream(bytes));
	}

	@FunctionalInterface
	interface Content {

		void write(DataOutput out) throws IOException;

	}

}
