package io.gossip.network;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.SharedGauge;
import io.gossip.Topic;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.node.GossipNode;
import io.gossip.testing.SlowMachine;

/**
 * A node in a JVM of its own, which uses only the public API. Its arguments are settings.
 * It answers each line of its input with one line, and ends when the input ends.
 */
public final class NodeProcess {

	private final GossipNode node;

	private final GossipCluster cluster;

	private final Topic<String> topic;

	private final List<String> events = new CopyOnWriteArrayList<>();

	private final List<String> received = new CopyOnWriteArrayList<>();

	private final List<FileInputStream> hoard = new ArrayList<>();

	private NodeProcess(String[] settings) {
		GossipNode.Builder builder = GossipNode.builder().set(Settings.SERVICE, "orders");
		for (String argument : settings) {
			String[] parts = argument.split("=", 2);
			if (parts[0].equals("seeds")) {
				builder.seeds(parts[1].split(","));
			}
			else if (parts[0].equals("join-timeout-ms")) {
				builder.set(Settings.JOIN_TIMEOUT, Duration.ofMillis(Long.parseLong(parts[1])));
			}
			else if (parts[0].equals(Settings.ALLOW_UNENCRYPTED.name())) {
				builder.set(Settings.ALLOW_UNENCRYPTED, Boolean.valueOf(parts[1]));
			}
			else {
				builder.set(textSetting(parts[0]), parts[1]);
			}
		}
		// The hosts of a test have one home directory, through which they would share
		// values.
		this.node = builder.set(Settings.VALUES_STORE, ValueStorage.MEMORY).build();
		this.cluster = this.node.cluster();
		this.topic = this.cluster.topic("lab", Codec.string());
		this.topic.subscribe((message) -> this.received.add(message.payload()));
		this.cluster.subscribe(MemberEvent.class,
				(event) -> this.events.add(event.getClass().getSimpleName() + " " + event.member().name()));
		this.cluster.gauges().share(SharedGauge.of("one", () -> 1));
		this.node.start();
	}

	private static Setting<String> textSetting(String name) {
		return Stream
			.of(Settings.NODE_NAME, Settings.KEY, Settings.PREVIOUS_KEY, Settings.BIND_ADDRESS,
					Settings.ADVERTISE_ADDRESS)
			.filter((setting) -> setting.name().equals(name))
			.findFirst()
			.orElseThrow();
	}

	public static void main(String[] args) throws IOException {
		NodeProcess process = new NodeProcess(args);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] words = line.split(" ");
			System.out.println(words[0].equals("do") ? process.perform(words) : process.describe(words[0]));
		}
	}

	private Object describe(String subject) {
		return switch (subject) {
			case "members" -> (this.node.phase() == NodePhase.JOINED)
					? this.cluster.view().members().stream().map(Member::name).sorted().toList() : List.of();
			case "address" -> this.cluster.localMember().address().host();
			case "versions" ->
				this.cluster.view().members().stream().map((each) -> each.metadata().get("version")).toList();
			case "value" -> this.cluster.values().get("flag").orElse("");
			case "gauge" -> (int) this.cluster.gauges().readings("one").sum();
			case "owns" -> this.cluster.ownership().owns("job");
			case "pendingMembers" -> this.node.diagnostics().security().pendingMembers();
			case "events" -> this.events;
			case "received" -> this.received;
			case "attempts" -> this.node.diagnostics().status().joinAttempts();
			case "drops" -> this.node.diagnostics().status().drops();
			case "warnings" -> String.join(" ", SlowMachine.unexplained(this.node.diagnostics().status().warnings()));
			default -> throw new IllegalArgumentException(subject);
		};
	}

	private String perform(String[] words) throws IOException {
		switch (words[1]) {
			case "version" -> this.cluster.putMetadata("version", words[2]);
			case "value" -> this.cluster.values().put("flag", words[2]);
			case "publish" -> this.topic.publish(words[2]);
			case "send" -> this.cluster.view()
				.members()
				.stream()
				.filter((member) -> member.name().equals(words[2]))
				.forEach((member) -> this.topic.sendAsync(member, words[3]));
			case "leave" -> this.node.close();
			case "hoard" -> hoardFileDescriptors();
			case "release" -> {
				for (FileInputStream file : this.hoard) {
					file.close();
				}
			}
			default -> throw new IllegalArgumentException(words[1]);
		}
		return "done";
	}

	private void hoardFileDescriptors() throws IOException {
		// Classes in a directory cannot be loaded afterwards, unlike those in a jar.
		Path root = Path.of(GossipNode.class.getProtectionDomain().getCodeSource().getLocation().getPath());
		try (Stream<Path> files = Files.walk(root.resolve("io/gossip"))) {
			files.map((file) -> root.relativize(file).toString().replace('/', '.'))
				.filter((name) -> name.endsWith(".class") && !name.contains("simulator"))
				.forEach((name) -> Class.forName(GossipNode.class.getModule(),
						name.substring(0, name.lastIndexOf('.'))));
		}
		try {
			while (true) {
				this.hoard.add(new FileInputStream("/dev/null"));
			}
		}
		catch (FileNotFoundException ex) {
			// None is left.
		}
	}

}
