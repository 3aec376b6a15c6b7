package io.gossip.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

import static io.gossip.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/** The test's end of a {@link NodeProcess}. */
final class LabNode {

	private final String name;

	private final Process process;

	private final Path log;

	LabNode(String name, Process process, Path log) {
		this.name = name;
		this.process = process;
		this.log = log;
	}

	String name() {
		return this.name;
	}

	/** Returns what the node says about a subject, such as its members or warnings. */
	String ask(String subject) {
		try {
			this.process.outputWriter().append(subject).append('\n').flush();
			String answer = this.process.inputReader().readLine();
			assertThat(answer).as(() -> this.name + " has ended: " + log()).isNotNull();
			return answer;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(String.join("\n", log()), ex);
		}
	}

	void perform(String action) {
		ask("do " + action);
	}

	/** Waits until what the node says about a subject contains a text. */
	void await(String subject, String text) {
		await(subject, (answer) -> answer.contains(text));
	}

	void await(String subject, Predicate<String> condition) {
		try {
			eventually(subject, () -> condition.test(ask(subject)));
		}
		catch (AssertionError ex) {
			fail(this.name + " still has the " + subject + " '" + ask(subject) + "', and has logged " + log(), ex);
		}
	}

	/** Returns the lines of the log, which has only warnings and errors. */
	List<String> log() {
		try {
			return Files.readAllLines(this.log).stream().filter((line) -> !line.startsWith("WARNING:")).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	void kill() {
		this.process.destroyForcibly().onExit().join();
	}

}
