package io.gossip.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import io.gossip.Address;

/**
 * The keys with which people crash, pause and restart the nodes while they watch the
 * page.
 */
final class DemoKeys {

	private static final Duration PAUSE = Duration.ofSeconds(4);

	private final List<DemoNode> nodes;

	private final DemoConsole console;

	/**
	 * Creates the keys.
	 * @param nodes the three nodes. Some of them may not run
	 * @param console the console to print to
	 */
	DemoKeys(List<DemoNode> nodes, DemoConsole console) {
		this.nodes = nodes;
		this.console = console;
	}

	/** Prints what the keys do. */
	void explain() {
		this.console.line("  1, 2 or 3 and Enter: crash this node, or start it again");
		this.console.line("  p1, p2 or p3 and Enter: pause this node for " + PAUSE.toSeconds() + " s");
	}

	/**
	 * Reads keys and does what they say, until the input ends. Without a terminal, the
	 * input ends at once.
	 * @param input the lines that people type
	 */
	void obey(BufferedReader input) throws IOException {
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String key = line.strip().toLowerCase(Locale.ROOT);
			if (key.matches("p?[1-3]")) {
				press(this.nodes.get(key.charAt(key.length() - 1) - '1'), key.startsWith("p"));
			}
			else if (!key.isEmpty()) {
				explain();
			}
		}
	}

	private void press(DemoNode node, boolean isPause) {
		if (!node.isUp()) {
			List<Address> seeds = this.nodes.stream().filter(DemoNode::isUp).map(DemoNode::gossipAddress).toList();
			node.start(seeds);
			this.console.event(node.name() + " runs again");
		}
		else if (isPause) {
			node.pause(PAUSE);
			this.console.event(node.name() + " pauses for " + PAUSE.toSeconds() + " s");
		}
		else {
			node.crash();
			this.console.event(node.name() + " has crashed");
		}
	}

}
