package io.gossip.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * Runs a fuzz target with Jazzer, starting from the saved inputs, or only replays those.
 * Jazzer is on the class path only with the profile {@code fuzz}, so it is called by
 * reflection.
 */
public final class Fuzz {

	private static final String JAZZER = "com.code_intelligence.jazzer.Jazzer";

	private static final Map<String, String> TARGETS = Map.of("decoder",
			"io.gossip.internal.protocol.wire.FuzzedDecoder", "engine",
			"io.gossip.internal.protocol.engine.FuzzedEngine", "formats", "io.gossip.internal.runtime.FuzzedFormats",
			"node", "io.gossip.simulator.FuzzedRuntime", "cache", "io.gossip.boot.cache.FuzzedInvalidations");

	/** A normal input takes milliseconds. */
	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private Fuzz() {
	}

	/**
	 * Runs until the time is up or the fuzzer finds a failure.
	 * @param args the target, the one that the user has chosen (or {@code all}), the time in
	 * seconds, the output folder, and options for libFuzzer
	 */
	public static void main(String[] args) throws Exception {
		String target = args[0];
		String chosen = args[1];
		if (!chosen.equals("all") && !TARGETS.containsKey(chosen)) {
			throw new IllegalArgumentException("'" + chosen + "' is neither 'all' nor one of " + TARGETS.keySet());
		}
		if (!chosen.equals("all") && !chosen.equals(target)) {
			return;
		}
		Path folder = Files.createDirectories(Path.of(args[3], target));
		Path corpus = Files.createDirectories(folder.resolve("corpus"));
		int number = 0;
		for (byte[] input : savedInputs(target)) {
			Files.write(corpus.resolve("kept-" + number++), input);
		}
		List<String> options = new ArrayList<>(List.of("--target_class=" + TARGETS.get(target),
				"--instrumentation_includes=io.gossip.**", "--disabled_hooks=.*", "--reproducer_path=" + folder,
				"-artifact_prefix=" + folder + "/", "-max_total_time=" + args[2], "-timeout=" + TIMEOUT.toSeconds(),
				"-max_len=2048", "-print_final_stats=1"));
		for (String option : Arrays.asList(args).subList(4, args.length)) {
			if (!option.isBlank()) {
				options.add(option);
			}
		}
		options.add(corpus.toString());
		Class.forName(JAZZER).getMethod("main", String[].class).invoke(null, (Object) options.toArray(String[]::new));
	}

	/** Runs the saved inputs of a target, and names the one that fails. */
	public static void replay(String target, ThrowingConsumer<byte[]> attempt) throws IOException {
		List<byte[]> inputs = savedInputs(target);
		assertThat(inputs).hasSizeGreaterThan(10);
		for (byte[] input : inputs) {
			try {
				assertTimeoutPreemptively(TIMEOUT, () -> attempt.accept(input));
			}
			catch (Exception | AssertionError ex) {
				throw new AssertionError(target + " " + HexFormat.of().formatHex(input) + ": " + ex, ex);
			}
		}
	}

	/** Each line of the file is one input in hexadecimal digits. */
	private static List<byte[]> savedInputs(String target) throws IOException {
		String resource = "/fuzz/" + target + ".txt";
		try (InputStream text = Fuzz.class.getResourceAsStream(resource)) {
			if (text == null) {
				throw new IllegalStateException("missing resource " + resource);
			}
			return new String(text.readAllBytes(), StandardCharsets.US_ASCII).lines()
				.map((line) -> HexFormat.of().parseHex(line))
				.toList();
		}
	}

}
