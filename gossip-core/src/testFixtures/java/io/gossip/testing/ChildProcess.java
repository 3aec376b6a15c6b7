package io.gossip.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process that a test has started. Its output goes to a log file, which every failure
 * quotes. Closing it kills the process and its descendants, and so does the end of the
 * test's JVM.
 */
public final class ChildProcess implements AutoCloseable {

	/** The deadline of every wait. Only a broken program reaches it. */
	private static final Duration LIMIT = Duration.ofMinutes(3);

	private static final int QUOTED_CHARACTERS = 10_000;

	private static final Set<ChildProcess> RUNNING = ConcurrentHashMap.newKeySet();

	static {
		Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(ChildProcess::kill)));
	}

	private final String commandLine;

	private final Process process;

	private final Path log;

	/** The lines of the standard output of an interactive process. Empty marks the end. */
	private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

	private ChildProcess(String commandLine, Process process, Path log) {
		this.commandLine = commandLine;
		this.process = process;
		this.log = log;
		RUNNING.add(this);
	}

	/** Describes a run of a program, which is a path or a name on the {@code PATH}. */
	public static Command command(String program, String... arguments) {
		return new Command(program).arguments(arguments);
	}

	/** Describes a run of a tool of the test's JDK, such as {@code keytool}. A JVM gets the home of the test. */
	public static Command jdkTool(String name, String... arguments) {
		Command tool = command(Path.of(System.getProperty("java.home"), "bin", name).toString());
		return (name.equals("java") ? tool.arguments("-Duser.home=" + System.getProperty("user.home")) : tool)
			.arguments(arguments);
	}

	/**
	 * Describes a small JVM that starts quickly, with the class path and the home of the test.
	 * @param arguments JVM options, the main class and its arguments. Options such as
	 * {@code -cp} and {@code -Xmx} override the defaults.
	 */
	public static Command java(String... arguments) {
		return jdkTool("java", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData")
			.environment("CLASSPATH", classPath())
			.arguments(arguments);
	}

	/** Returns the class path of the test. */
	public static String classPath() {
		return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
	}

	/** Returns whether a program exists, which is a path or a name on the {@code PATH}. */
	public static boolean isInstalled(String program) {
		Stream<Path> candidates = program.contains(File.separator) ? Stream.of(Path.of(program))
				: Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
					.map((folder) -> Path.of(folder, program));
		return candidates.anyMatch((file) -> Files.isExecutable(file) || Files.isExecutable(Path.of(file + ".exe")));
	}

	/** Fails the test unless a program is installed. */
	public static void require(String program) {
		if (!isInstalled(program)) {
			throw new AssertionError(
					"This test needs the program '" + program + "'. Install it, and make sure that it is on the PATH.");
		}
	}

	public long pid() {
		return this.process.pid();
	}

	public boolean isAlive() {
		return this.process.isAlive();
	}

	public Duration cpuTime() {
		return this.process.info().totalCpuDuration().orElse(Duration.ZERO);
	}

	/** Returns what the process has written to its log so far. */
	public String output() {
		return unchecked(() -> new String(Files.readAllBytes(this.log), StandardCharsets.UTF_8));
	}

	/** Waits until the log contains a text, and fails if the process ends first. */
	public void awaitOutput(String text) {
		awaitOutput(Pattern.compile(text, Pattern.LITERAL));
	}

	/** Waits for the first match in the log, and fails if the process ends first. */
	public MatchResult awaitOutput(Pattern pattern) {
		long end = System.nanoTime() + LIMIT.toNanos();
		while (true) {
			boolean hasEnded = endsWithin(Duration.ofMillis(20));
			Optional<MatchResult> match = pattern.matcher(output()).results().findFirst();
			if (match.isPresent()) {
				return match.get();
			}
			if (hasEnded || System.nanoTime() - end > 0) {
				throw failure("has not printed '" + pattern + "'");
			}
		}
	}

	/** Writes a line to the standard input. */
	public void writeLine(String line) {
		try {
			this.process.outputWriter(StandardCharsets.UTF_8).append(line).append('\n').flush();
		}
		catch (IOException ex) {
			throw failure("does not accept the input '" + line + "' (" + ex.getMessage() + ")");
		}
	}

	/** Waits for the next line of an {@linkplain Command#startInteractive interactive} process. */
	public String readLine() {
		Optional<String> line = unchecked(() -> this.lines.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
		if (line == null) {
			throw failure("has not answered");
		}
		if (line.isEmpty()) {
			this.lines.add(line);
			throw failure("has closed its output");
		}
		return line.get();
	}

	/** Writes a line to an interactive process, and returns the line that it answers. */
	public String ask(String line) {
		writeLine(line);
		return readLine();
	}

	public void closeInput() {
		try {
			this.process.getOutputStream().close();
		}
		catch (IOException ex) {
			// The process has ended already.
		}
	}

	/** Waits until the process has ended, and returns its exit code. */
	public int awaitExit() {
		if (!endsWithin(LIMIT)) {
			throw failure("has not ended");
		}
		return this.process.exitValue();
	}

	/** Waits until the process has ended with the exit code 0, and returns its log. */
	public String awaitSuccess() {
		if (awaitExit() != 0) {
			throw failure("has failed");
		}
		return output();
	}

	/** Sends a signal, such as {@code HUP}, without waiting for its effect. */
	public void signal(String name) {
		command("sh", "-c", "kill -" + name + " " + pid()).run();
	}

	/** Suspends the process, as a long garbage collection would. */
	public void freeze() {
		signal("STOP");
	}

	public void resume() {
		signal("CONT");
	}

	/** Asks the process to shut down with SIGTERM, and waits until it has ended. */
	public void stop() {
		this.process.toHandle().destroy();
		awaitExit();
	}

	/** Ends the process and its descendants with SIGKILL, and waits for the process. */
	public void kill() {
		// The id of a process that has ended may belong to another process by now.
		if (isAlive()) {
			List<ProcessHandle> descendants = this.process.descendants().toList();
			this.process.toHandle().destroyForcibly();
			descendants.forEach(ProcessHandle::destroyForcibly);
			awaitExit();
		}
		closeInput();
		RUNNING.remove(this);
	}

	@Override
	public void close() {
		kill();
	}

	private boolean endsWithin(Duration time) {
		return unchecked(() -> this.process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS));
	}

	private void collectLines() {
		try {
			this.process.inputReader(StandardCharsets.UTF_8).lines().map(Optional::of).forEach(this.lines::add);
		}
		finally {
			this.lines.add(Optional.empty());
		}
	}

	private AssertionError failure(String problem) {
		String state = isAlive() ? "still running" : "exit code " + this.process.exitValue();
		String output = output();
		return new AssertionError("The process " + problem + " (" + state + "): " + this.commandLine + "\n"
				+ output.substring(Math.max(0, output.length() - QUOTED_CHARACTERS)));
	}

	private static <T> T unchecked(Callable<T> action) {
		try {
			return action.call();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (Exception ex) {
			if (ex instanceof InterruptedException) {
				Thread.currentThread().interrupt();
			}
			throw new IllegalStateException(ex);
		}
	}

	/** How to start a process. One command can start any number of them. */
	public static final class Command {

		private final List<String> words = new ArrayList<>();

		private final Map<String, String> environment = new HashMap<>();

		private Optional<Path> directory = Optional.empty();

		private Optional<Path> log = Optional.empty();

		private Command(String program) {
			require(program);
			this.words.add(program);
		}

		/** Appends arguments. */
		public Command arguments(String... arguments) {
			return arguments(List.of(arguments));
		}

		/** Appends arguments. */
		public Command arguments(List<String> arguments) {
			this.words.addAll(arguments);
			return this;
		}

		/** Puts a program in front that executes the command, such as {@code nsenter}. */
		public Command through(String program, String... arguments) {
			require(program);
			this.words.addAll(0, List.of(arguments));
			this.words.add(0, program);
			return this;
		}

		public Command environment(String name, String value) {
			this.environment.put(name, value);
			return this;
		}

		public Command directory(Path directory) {
			this.directory = Optional.of(directory);
			return this;
		}

		/** Sets the log file, which each start overwrites. The default is in target/processes. */
		public Command log(Path file) {
			this.log = Optional.of(file);
			return this;
		}

		/** Runs the process to its end, requires the exit code 0, and returns its output. */
		public String run() {
			try (ChildProcess child = start()) {
				child.closeInput();
				return child.awaitSuccess();
			}
		}

		/** Starts the process, with its standard output and standard error in the log. */
		public ChildProcess start() {
			Path file = logFile();
			return launch(new ProcessBuilder(this.words).redirectErrorStream(true).redirectOutput(file.toFile()), file);
		}

		/**
		 * Starts a process whose standard output the test reads with
		 * {@link ChildProcess#readLine}. Only its standard error goes to the log.
		 */
		public ChildProcess startInteractive() {
			Path file = logFile();
			ChildProcess child = launch(new ProcessBuilder(this.words).redirectError(file.toFile()), file);
			Thread reader = new Thread(child::collectLines, "output-of-" + child.pid());
			reader.setDaemon(true);
			reader.start();
			return child;
		}

		private ChildProcess launch(ProcessBuilder builder, Path file) {
			builder.environment().putAll(this.environment);
			this.directory.map(Path::toFile).ifPresent(builder::directory);
			return new ChildProcess(String.join(" ", this.words), unchecked(builder::start), file);
		}

		private Path logFile() {
			return this.log.orElseGet(() -> unchecked(() -> Files
				.createTempFile(Files.createDirectories(Path.of("target", "processes")), "process-", ".log")));
		}

	}

}
