package io.gossip;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Needs a JVM of its own, whose resolver knows names that resemble addresses. */
@Tag("system")
class AddressIT {

	@Test
	void anInvalidAddressIsNotLookedUpAsAName(@TempDir Path folder) throws IOException {
		Path hosts = Files.writeString(folder.resolve("hosts"), "10.0.0.1 999.0.0.1 10.0.0.256 .:1\n");
		String output = ChildProcess
			.java("-Djdk.net.hosts.file=" + hosts, "-cp", ChildProcess.classPath(), Parser.class.getName())
			.arguments("999.0.0.1:1", "10.0.0.256:1", "[.:1]:1", "255.249.199.0:1", "[::ffff:10.0.0.7]:1")
			.run();
		assertThat(output.lines()).containsSequence("refused", "refused", "refused", "255.249.199.0:1", "10.0.0.7:1");
	}

	static final class Parser {

		public static void main(String[] texts) {
			for (String text : texts) {
				try {
					System.out.println(Address.parse(text));
				}
				catch (IllegalArgumentException ex) {
					System.out.println("refused");
				}
			}
		}

	}

}
