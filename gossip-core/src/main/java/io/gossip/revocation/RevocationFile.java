package io.gossip.revocation;

import java.io.IOException;
import java.nio.file.Path;

import io.gossip.GossipException;
import io.gossip.NodeId;
import io.gossip.internal.support.ChecksummedFile;

/**
 * The file in which a node keeps the list of revoked nodes over a restart. A revoked node
 * therefore stays revoked even if it restarts during an outage of the store. The file has
 * the text of the store after its version, and a checksum.
 */
final class RevocationFile {

	private static final String TITLE = "gossip revocations 1\nversion=";

	/**
	 * The maximum size of the file in bytes: up to four for each character of the list,
	 * and 100 for the other lines.
	 */
	private static final int MAX_BYTES = 4 * RevocationList.MAX_BYTES + 100;

	private final ChecksummedFile file;

	/**
	 * Names the file of a node.
	 * @param directory the state directory, which may not exist yet
	 */
	RevocationFile(Path directory, NodeId node) {
		this.file = new ChecksummedFile(directory.toAbsolutePath().resolve("gossip-" + node + ".revocations"),
				MAX_BYTES);
	}

	Path path() {
		return this.file.path();
	}

	/**
	 * Reads the decisions.
	 * @return {@link RevocationList#NONE} if there is no file
	 * @throws IOException if the file cannot be read or is damaged
	 */
	RevocationList read() throws IOException {
		return this.file.read(RevocationFile::parse, RevocationList.NONE);
	}

	private static RevocationList parse(String text) throws IOException {
		int line = text.indexOf('\n', TITLE.length());
		if (!text.startsWith(TITLE) || line < 0) {
			throw new IOException("it is damaged");
		}
		try {
			return RevocationList.parse(Long.parseLong(text.substring(TITLE.length(), line)),
					text.substring(line).strip());
		}
		catch (NumberFormatException | GossipException ex) {
			throw new IOException("it is damaged", ex);
		}
	}

	/** Replaces the file atomically, so that a crash never leaves half of it. */
	void write(RevocationList decisions) throws IOException {
		String text = TITLE + decisions.version() + "\n" + decisions.text();
		this.file.write(text);
	}

}
