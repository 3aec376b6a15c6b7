package io.gossip.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.Eventually;

/**
 * The hosts and networks of one test. Each host is an anonymous network namespace that
 * lasts as long as its processes, and those end with the JVM of the test, so that nothing
 * outlives a run or touches the machine's own network.
 */
final class Lab implements AutoCloseable {

	private static final String NAME_SERVER = "10.0.0.253";

	/** The programs that the scripts of the tests call. */
	private static final List<String> PROGRAMS = List.of("unshare", "nsenter", "setpriv", "prlimit", "mount", "ip",
			"ss", "nft", "dnsmasq");

	private final Path folder;

	private final Map<String, String> commonSettings;

	private final List<ChildProcess> processes = new ArrayList<>();

	private final Set<String> networks = new TreeSet<>();

	/** The namespace that has the bridges. */
	private final Host fabric;

	private ChildProcess nameServer;

	private int cables;

	/** Fails the test unless it runs as root on Linux, with the programs installed. */
	Lab(Path folder, Map<String, String> commonSettings) {
		this.folder = folder;
		this.commonSettings = commonSettings;
		PROGRAMS.forEach(ChildProcess::require);
		write("resolv.conf", "nameserver " + NAME_SERVER + "\nsearch test\noptions timeout:1\n");
		this.fabric = host("fabric");
	}

	/** Waits for a condition that asks another process, which may still be starting. */
	static void eventually(String claim, BooleanSupplier condition) {
		Eventually.eventually(claim, Duration.ofMinutes(2), Duration.ofMillis(50), condition);
	}

	/** Returns a host without a network. */
	Host host(String name) {
		ChildProcess holder = start(
				ChildProcess.command("unshare", "--net", "sh", "-ec", "ip link set lo up; echo ready; exec cat"));
		holder.awaitOutput("ready");
		return new Host(name, holder.pid());
	}

	/** Returns hosts n1, n2 and so on, at 10.0.0.11, 10.0.0.12 and so on. */
	List<Host> hosts(int count) {
		return IntStream.rangeClosed(1, count)
			.mapToObj((i) -> host("n" + i).plug("eth0", "lan", "10.0.0." + (10 + i) + "/24"))
			.toList();
	}

	/**
	 * Replaces the DNS records. Each name is in the search domain of all hosts. Questions
	 * about the domain {@code silent} get no answer.
	 */
	void dns(Map<String, List<Host>> names) {
		StringBuilder text = new StringBuilder();
		names.forEach((name, hosts) -> hosts.forEach((host) -> text.append(host.ip + " " + name + ".test\n")));
		Path records = write("records", text.toString());
		if (this.nameServer != null) {
			this.nameServer.signal("HUP");
			return;
		}
		Host server = host("dns").plug("eth0", "lan", NAME_SERVER + "/24");
		this.nameServer = start(server.command("setpriv", "--pdeathsig", "KILL", "dnsmasq", "--no-daemon",
				"--log-queries", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/test/",
				"--server=/silent/10.0.0.250", "--local-ttl=5", "--addn-hosts=" + records));
		eventually("the name server listens", () -> server.run("ss -lun").contains(":53"));
	}

	/** Waits until a host has asked the name server about a name. */
	void awaitQuestionAbout(String name) {
		this.nameServer.awaitOutput("query[A] " + name + ".test");
	}

	private Path write(String name, String text) {
		try {
			return Files.writeString(this.folder.resolve(name), text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private ChildProcess start(ChildProcess.Command command) {
		return own(command.start());
	}

	private ChildProcess own(ChildProcess process) {
		this.processes.add(process);
		return process;
	}

	@Override
	public void close() {
		this.processes.forEach(ChildProcess::close);
	}

	/** A network namespace. */
	final class Host {

		private final String name;

		private final long pid;

		private String ip;

		private Host(String name, long pid) {
			this.name = name;
			this.pid = pid;
		}

		/** Returns the address of the interface that was plugged in last. */
		String ip() {
			return this.ip;
		}

		/** Connects a new interface to a network, which exists from its first use. */
		Host plug(String device, String network, String address) {
			String port = "port" + ++Lab.this.cables;
			if (Lab.this.networks.add(network)) {
				Lab.this.fabric.run("ip link add name " + network + " up type bridge");
			}
			Lab.this.fabric.run("ip link add " + port + " type veth peer name " + device + " netns " + this.pid
					+ "; ip link set " + port + " master " + network + " up");
			run("ip addr add " + address + " dev " + device + "; ip link set " + device + " up");
			this.ip = address.substring(0, address.indexOf('/'));
			return this;
		}

		/** Replaces the nftables rules of one hook, such as input or output. */
		void filter(String hook, String rules) {
			chain("inet", "filter", hook, ((hook.equals("input")) ? "iif lo accept; " : "") + rules);
		}

		/** Replaces the address translation rules of one hook. */
		void nat(String hook, String rules) {
			chain("ip", "nat", hook, rules);
		}

		private void chain(String family, String type, String hook, String rules) {
			String table = "table " + family + " " + type + "_" + hook;
			Path file = write("rules.nft", table + "\ndelete " + table + "\n" + table + " {\nchain rules {\ntype "
					+ type + " hook " + hook + " priority 0; " + rules + "\n}\n}\n");
			command("nft", "-f", file.toString()).run();
		}

		String run(String script) {
			return command("sh", "-ec", script).run();
		}

		private ChildProcess.Command command(String program, String... arguments) {
			return onThisHost(ChildProcess.command(program, arguments));
		}

		private ChildProcess.Command onThisHost(ChildProcess.Command command) {
			return command.through("nsenter", "--target", Long.toString(this.pid), "--net");
		}

		/** Starts a node with the name of this host. */
		LabNode node(String... settings) {
			return namedNode(this.name, settings);
		}

		/**
		 * Starts a node.
		 * @param settings each as name=value
		 */
		LabNode namedNode(String nodeName, String... settings) {
			ChildProcess.Command command = java(NodeProcess.class).arguments("node.name=" + nodeName);
			Lab.this.commonSettings.forEach((key, value) -> command.arguments(key + "=" + value));
			return new LabNode(nodeName, own(command.arguments(settings).startInteractive()));
		}

		/**
		 * Redirects the outgoing connections of this host to a {@link HangingUpProxy}.
		 */
		void proxyWithNothingBehindIt() {
			start(java(HangingUpProxy.class));
			nat("output", "tcp dport 7946 redirect to " + HangingUpProxy.PORT);
			eventually("the proxy listens", () -> run("ss -ltn").contains(":" + HangingUpProxy.PORT));
		}

		/**
		 * Returns a JVM that uses the name server of the lab, and has few descriptors.
		 */
		private ChildProcess.Command java(Class<?> main) {
			return onThisHost(ChildProcess.java("-Xmx64m", "-Dsun.net.inetaddr.ttl=-1", main.getName())
				.through("unshare", "--mount", "sh", "-ec",
						"mount --bind \"$0\" /etc/resolv.conf; exec prlimit --nofile=512 \"$@\"",
						Lab.this.folder.resolve("resolv.conf").toString()));
		}

	}

}
