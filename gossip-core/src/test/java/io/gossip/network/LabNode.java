package io.gossip.network;

import java.util.List;
import java.util.function.Predicate;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.Lab;

import static org.assertj.core.api.Assertions.fail;

/** The test's end of a {@link NodeProcess}. */
final class LabNode {

	private final String name;

	private final ChildProcess process;

	LabNode(String name, ChildProcess process) {
		this.name = name;
		this.process = process;
	}

	String name() {
		return this.name;
	}

	/** Returns what the node says about a subject, such as its members or warnings. */
	String ask(String subject) {
		return this.process.ask(subject);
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
			Lab.eventually(subject, () -> condition.test(ask(subject)));
		}
		catch (AssertionError ex) {
			fail(this.name + " still has the " + subject + " '" + ask(subject) + "', and has logged " + log(), ex);
		}
	}

	/** Returns the lines of the log, which has only warnings and errors. */
	List<String> log() {
		return this.process.output().lines().filter((line) -> !line.startsWith("WARNING:")).toList();
	}

	void kill() {
		this.process.kill();
	}

}
