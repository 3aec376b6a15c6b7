package io.gossip.soak;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import tools.jackson.databind.json.JsonMapper;

/**
 * A file to which all processes append their events, as one line of JSON each. A line is
 * a single unbuffered write, so that lines do not mix and a kill loses none.
 */
final class Journal implements AutoCloseable {

	private final FileOutputStream output;

	private final RandomAccessFile input;

	Journal(Path file) throws IOException {
		this.output = new FileOutputStream(file.toFile(), true);
		this.input = new RandomAccessFile(file.toFile(), "r");
	}

	/** Appends an event. Any thread may call this method. */
	void record(Event event) {
		try {
			this.output.write((JsonMapper.shared().writeValueAsString(event) + "\n").getBytes(StandardCharsets.UTF_8));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the events that all processes have completely written since the last call.
	 */
	List<Event> readNew() {
		try {
			long start = this.input.getFilePointer();
			byte[] bytes = new byte[Math.toIntExact(this.input.length() - start)];
			this.input.readFully(bytes);
			int end = bytes.length;
			while (end > 0 && bytes[end - 1] != '\n') {
				end--;
			}
			this.input.seek(start + end);
			return new String(bytes, 0, end, StandardCharsets.UTF_8).lines()
				.map((line) -> JsonMapper.shared().readValue(line, Event.class))
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() throws IOException {
		this.output.close();
		this.input.close();
	}

}
