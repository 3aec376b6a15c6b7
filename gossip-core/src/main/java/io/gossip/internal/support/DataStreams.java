package io.gossip.internal.support;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Predicate;

import io.gossip.NodeId;
import io.gossip.internal.text.Names;

/** Adapts {@link DataOutput} and {@link DataInput} to arrays, and validates fields. */
public final class DataStreams {

	private DataStreams() {
	}

	public static byte[] toBytes(Content content) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try {
			content.write(new DataOutputStream(bytes));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

	public static DataInputStream reader(byte[] bytes) {
		return new DataInputStream(new ByteArrayInputStream(bytes));
	}

	/** Reads a text, which must follow the same rule as in the API. */
	public static String readText(DataInput in, String field, Predicate<String> isValid) throws IOException {
		String text = in.readUTF();
		if (!isValid.test(text)) {
			throw new IOException("the " + field + " is invalid");
		}
		return text;
	}

	/** Reads the name of a service, which is empty for members without one. */
	public static String readService(DataInput in) throws IOException {
		return readText(in, "service", (name) -> name.isEmpty() || Names.isService(name));
	}

	public static NodeId readId(DataInput in) throws IOException {
		long value = in.readLong();
		if (value == 0) {
			throw new IOException("an identity is 0");
		}
		return new NodeId(value);
	}

	@FunctionalInterface
	public interface Content {

		void write(DataOutput out) throws IOException;

	}

}
