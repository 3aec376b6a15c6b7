package io.gossip.network;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

import static io.gossip.testing.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The hosts and networks of one test. Each host is an anonymous network namespace that
 * lasts as long as its processes, and those end with the JVM of the test, so that nothing
 * outlives a run or touches the machine's own network.
 */
final class Lab implements AutoCloseable {

	private static final String NAME_SERVER = "10.0.0.253";

	private static final String REQUIREMENTS = "unshare --net --mount sh -ec"
			+ " 'ip link add test type bridge; nft list ruleset'"
			+ " && nsenter --version && prlimit --version && dnsmasq --version";

	private final Path folder;

	private final Map<String, String> commonSettings;

	private final List<Process> processes = new ArrayList<>();

	private final Set<String> networks = new TreeSet<>();

	/** The namespace that has the bridges. */
	private final Host fabric;

	private Process nameServer;

	private int cables;

	/** Skips the test if this machine cannot create namespaces. */
	Lab(Path folder, Map<String, String> commonSettings) {
		this.folder = folder;
		this.commonSettings = commonSettings;
		assumeTrue(isAvailable(), "The network tests need Linux, root, and iproute2, nftables and dnsmasq-base");
		write("resolv.conf", "nameserver " + NAME_SERVER + "\nsearch test\noptions timeout:1\n");
		this.fabric = host("fabric");
	}

	private static boolean isAvailable() {
		try {
			execute(List.of("sh", "-c", REQUIREMENTS), "");
			return true;
		}
		catch (IllegalStateException ex) {
			return false;
		}
	}

	/** Returns a host without a network. */
	Host host(String name) {
		Process holder = start(new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up; echo; exec cat"));
		try {
			holder.getInputStream().read();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return new Host(name, holder.pid());
	}

	/** Returns hosts n1, n2 and so on, at 10.0.0.11, 10.0.0.12 and so on. */
	List<Host> hosts(int count) {
		return IntStream.rangeClosed(1, count)
			.mapToObj((i) -> host("n" + i).plug("eth0", "lan", "10.0.0." + (10 + i) + "/24"))
			.toList();
	}

	/** Replaces the DNS records. Each name is in the search domain of all hosts. */
	void dns(Map<String, List<Host>> names) {
		StringBuilder text = new StringBuilder();
		names.forEach((name, hosts) -> hosts.forEach((host) -> text.append(host.ip + " " + name + ".test\n")));
		Path records = write("records", text.toString());
		if (this.nameServer != null) {
			execute(List.of("sh", "-c", "kill -HUP " + this.nameServer.pid()), "");
			return;
		}
		Host server = host("dns").plug("eth0", "lan", NAME_SERVER + "/24");
		this.nameServer = start(server
			.command("setpriv", "--pdeathsig", "KILL", "dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv",
					"--no-hosts", "--local=/test/", "--local-ttl=5", "--addn-hosts=" + records)
			.redirectError(Redirect.DISCARD));
		eventually("the name server listens", () -> server.run("ss -lun").contains(":53"));
	}

	private Path write(String name, String text) {
		try {
			return Files.writeString(this.folder.resolve(name), text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private Process start(ProcessBuilder builder) {
		try {
			Process process = builder.start();
			this.processes.add(process);
			return process;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String execute(List<String> command, String input) {
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
			try (OutputStream in = process.getOutputStream()) {
				in.write(input.getBytes(StandardCharsets.UTF_8));
			}
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			if (process.onExit().join().exitValue() != 0) {
				throw new IllegalStateException(command + " failed: " + output);
			}
			return output;
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	public void close() {
		this.processes.forEach((process) -> process.destroyForcibly().onExit().join());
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
			execute(command("nft", "-f", "-").command(), table + "\ndelete " + table + "\n" + table
					+ " {\nchain rules {\ntype " + type + " hook " + hook + " priority 0; " + rules + "\n}\n}\n");
		}

		String run(String script) {
			return execute(command("sh", "-ec", script).command(), "");
		}

		private ProcessBuilder command(String... words) {
			List<String> all = new ArrayList<>(List.of("nsenter", "--target", Long.toString(this.pid), "--net"));
			all.addAll(List.of(words));
			return new ProcessBuilder(all);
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
			Path log = Lab.this.folder.resolve(nodeName + ".log");
			ProcessBuilder builder = java(NodeProcess.class);
			builder.command().add("node.name=" + nodeName);
			Lab.this.commonSettings.forEach((key, value) -> builder.command().add(key + "=" + value));
			builder.command().addAll(List.of(settings));
			return new LabNode(nodeName, start(builder.redirectError(log.toFile())), log);
		}

		/**
		 * Redirects the outgoing connections of this host to a {@link HangingUpProxy}.
		 */
		void proxyWithNothingBehindIt() {
			start(java(HangingUpProxy.class).redirectOutput(Redirect.DISCARD));
			nat("output", "tcp dport 7946 redirect to " + HangingUpProxy.PORT);
			eventually("the proxy listens", () -> run("ss -ltn").contains(":" + HangingUpProxy.PORT));
		}

		private ProcessBuilder java(Class<?> main) {
			return command("unshare", "--mount", "sh", "-ec",
					"mount --bind \"$0\" /etc/resolv.conf; exec prlimit --nofile=512 \"$@\"",
					Lab.this.folder.resolve("resolv.conf").toString(),
					Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m", "-XX:+UseSerialGC",
					"-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Dsun.net.inetaddr.ttl=-1", "-cp",
					System.getProperty("java.class.path"), main.getName());
		}

	}

}
