package io.gossip.demo;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import io.gossip.Address;
import io.gossip.MemberEvent;
import org.jspecify.annotations.Nullable;

/**
 * The keyboard commands that crash, pause and restart nodes once the scripted steps are
 * over.
 */
final class DemoKeys {

	private static final Duration PAUSE = Duration.ofSeconds(4);

	private final List<DemoNode> nodes;

	private final DemoConsole console;

	DemoKeys(List<DemoNode> nodes, DemoConsole console) {
		this.nodes = nodes;
		this.console = console;
	}

	void explain() {
		this.console.line("  1, 2 or 3 + Enter: crash that node, or restart it");
		this.console.line("  p1, p2 or p3 + Enter: pause that node for " + PAUSE.toSeconds() + " s");
	}

	/**
	 * Executes commands until the input ends. Without a terminal, the input ends at once.
	 * @param input the commands, one per line
	 */
	void obey(BufferedReader input) throws IOException {
		this.nodes.stream().filter(DemoNode::isUp).forEach(this::narrate);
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
			this.console.event(node.name() + " restarts");
			node.start(seeds);
			narrate(node);
		}
		else if (isPause) {
			this.console.event(node.name() + " pauses for " + PAUSE.toSeconds() + " s");
			node.pause(PAUSE);
		}
		else {
			this.console.event(node.name() + " crashes");
			node.crash();
		}
	}

	/** Prints how a node reacts to what happens to the others. */
	private void narrate(DemoNode observer) {
		observer.events().listen((event) -> {
			String reaction = reactionTo(event, event.member().name());
			if (reaction != null) {
				this.console.event(observer.name() + " " + reaction);
			}
		});
	}

	private static @Nullable String reactionTo(MemberEvent event, String name) {
		return switch (event) {
			case MemberEvent.Suspected _ -> "suspects " + name + " and stops calling it";
			case MemberEvent.Recovered _ -> "hears " + name + " again and withdraws the suspicion";
			case MemberEvent.Failed failed ->
				"declared " + name + " failed: " + (failed.processEnded() ? "its process has ended" : "it went silent");
			case MemberEvent.Updated update when !update.isRestart() -> null;
			case MemberEvent.Joined _, MemberEvent.Updated _ -> "sees " + name + " rejoin";
			case MemberEvent.Left _ -> "saw " + name + " leave";
		};
	}

}
