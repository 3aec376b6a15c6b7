package io.gossip.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.IntStream;

import org.springframework.core.NestedExceptionUtils;

/**
 * Three nodes in one JVM, on real loopback sockets, that show what happens when one of
 * them crashes and comes back.
 *
 * <p>
 * If a step fails, the demo exits with status 1. Otherwise, the nodes keep running until
 * Ctrl-C. With {@code --demo.exit=true}, the demo exits with status 0 after the last
 * step.
 */
public final class ClusterDemo {

	private static final int NODES = 3;

	private final DemoSettings settings;

	private final DemoConsole console;

	private final List<DemoNode> nodes;

	private final DemoKeys keys;

	ClusterDemo(DemoSettings settings, DemoConsole console) {
		this.settings = settings;
		this.console = console;
		this.nodes = IntStream.rangeClosed(1, NODES).mapToObj((number) -> new DemoNode(number, settings)).toList();
		this.keys = new DemoKeys(this.nodes, console);
	}

	/**
	 * Runs the demo.
	 * @param args options in the form {@code --name=value}. Every node gets those that do
	 * not start with {@code --demo.}
	 */
	public static void main(String[] args) throws IOException {
		DemoSettings settings = DemoSettings.of(args);
		ClusterDemo demo = new ClusterDemo(settings, DemoConsole.ofProcess());
		int status = demo.run();
		if (settings.exit() || status != 0) {
			System.exit(status);
		}
		demo.play(new InputStreamReader(System.in, Charset.defaultCharset()));
	}

	/**
	 * Starts the nodes and runs the steps. The nodes keep running afterwards, unless a
	 * step failed or the demo is to exit.
	 * @return the exit status: 0 if all steps completed
	 */
	int run() {
		this.console.line("Starting three nodes in one JVM, each with its own Spring context and sockets");
		int status = tell();
		if (status == 0 && !this.settings.exit()) {
			invite();
		}
		else {
			close();
		}
		return status;
	}

	private int tell() {
		DemoStory story = new DemoStory(this.nodes, this.settings.stepLimit(), this.console);
		try {
			story.tell();
			if (this.settings.exit()) {
				story.end();
			}
			this.console.done("all steps completed");
			return 0;
		}
		catch (DemoFailure ex) {
			this.console.failed(String.valueOf(ex.getMessage()));
		}
		catch (RuntimeException ex) {
			this.console.failed("unexpected error: " + NestedExceptionUtils.getMostSpecificCause(ex));
		}
		return 1;
	}

	private void invite() {
		DemoNode first = this.nodes.getFirst();
		this.console.line("The nodes keep running. Open " + first.page() + " in a browser and try to break them:");
		this.keys.explain();
		this.console.line("For JSON: curl " + first.page());
		this.console.line("Press Ctrl-C to shut down gracefully.");
	}

	/**
	 * Lets the user crash, pause and restart the nodes until the input ends. The nodes
	 * keep running afterwards.
	 * @param input the commands, one per line
	 */
	void play(Reader input) throws IOException {
		this.keys.obey(new BufferedReader(input));
	}

	/** Stops all nodes. */
	void close() {
		this.nodes.forEach(DemoNode::close);
	}

}
