package io.gossip.simulator.cli.report;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds out whether standard error is a terminal, so that progress can be shown on it.
 */
public final class Terminal {

	private static final Path STANDARD_ERROR = Path.of("/proc/self/fd/2");

	private static final List<String> DEVICES = List.of("/dev/pts/", "/dev/tty", "/dev/console");

	private Terminal() {
	}

	/**
	 * Returns whether standard error is a terminal. Linux can tell this directly. On
	 * other systems the JDK is asked, which only checks standard input and output.
	 */
	@SuppressWarnings("SystemConsoleNull") // Java 25 returns null without a terminal
	public static boolean isStandardError() {
		try {
			return isTerminal(Files.readSymbolicLink(STANDARD_ERROR).toString());
		}
		catch (IOException | UnsupportedOperationException ex) {
			Console console = System.console();
			return console != null && console.isTerminal();
		}
	}

	/** Returns whether a device path belongs to a terminal. */
	public static boolean isTerminal(String device) {
		return DEVICES.stream().anyMatch(device::startsWith);
	}

}
