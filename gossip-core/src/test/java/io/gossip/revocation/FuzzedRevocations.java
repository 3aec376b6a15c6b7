package io.gossip.revocation;

import java.io.IOException;
import java.nio.file.Path;

import io.gossip.NodeId;

import static org.assertj.core.api.Assertions.assertThat;

/** The list of revocations and its file as a fuzz target. */
public final class FuzzedRevocations {

	private FuzzedRevocations() {
	}

	private static RevocationFile file(Path directory) {
		return new RevocationFile(directory, new NodeId(1));
	}

	public static Path path(Path directory) {
		return file(directory).path();
	}

	/** Reads the file, and checks that its list can be stored again. */
	public static void read(Path directory) throws IOException {
		RevocationList list = file(directory).read();
		assertThat(RevocationList.parse(list.version(), list.text())).isEqualTo(list);
	}

}
