package io.gossip.internal.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A state directory whose files belong to the user id of an earlier deployment. */
@Tag("system")
class ChangedUserIT {

	/** Saves a value in the given state directory. */
	public static void main(String[] arguments) {
		try (GossipNode node = GossipNode.builder()
			.name("n")
			.set(Settings.PORT, 0)
			.set(Settings.STATE_DIRECTORY, Path.of(arguments[0]))
			.start()) {
			node.cluster().values().put(arguments[1], "on");
		}
	}

	@Test
	void unreadableFilesAreSetAsideAndTheNodeSavesAgain(@TempDir Path directory) throws IOException {
		main(new String[] { directory.toString(), "old" });
		UserPrincipal other = directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
		Map<Path, String> before = new HashMap<>();
		try (Stream<Path> files = Files.list(directory)) {
			for (Path file : files.toList()) {
				Files.setOwner(file, other);
				before.put(file, Files.readString(file));
			}
		}
		before.values().removeIf(String::isEmpty);

		// Without these capabilities, root is kept out of other users' files like
		// anybody.
		String log = ChildProcess.java(getClass().getName(), directory.toString(), "new")
			.through("setpriv", "--bounding-set=-dac_override,-dac_read_search,-fowner")
			.run();

		assertThat(log).contains("no permission to read it, as after a change of the user id")
			.doesNotContain("unsaved");
		assertThat(before).hasSize(2).allSatisfy((file, content) -> {
			assertThat(Path.of(file + ".unreadable")).content().isEqualTo(content);
			assertThat(file).exists();
		});
	}

}
