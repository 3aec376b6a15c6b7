package io.gossip.testing;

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

/**
 * The hosts and networks of one test. Each host is an anonymous network namespace that
 * lasts as long as its processes, and those end with the JVM of the test, so that nothing
 * outlives a run or touches the machine's own network.
 */
public final class Lab implements AutoCloseable {

	private static final String NAME_SERVER = "10.0.0.253";

	/** The programs that the scripts of the tests call. */
	private static final List<String> PROGRAMS = List.of("unshare", "nsenter", "setpriv", "mount", "ip",
			"ss", "nft", "dnsmasq");

	private final Path folder;

	private final List<ChildProcess> processes = new ArrayList<>();

	private final Set<String> networks = new TreeSet<>();

	/** The namespace that has the bridges. */
	private final Host fabric;

	private ChildProcess nameServer;

	private int cables;

	/** Fails the test unless it runs as root on Linux, with the programs installed. */
	public Lab(Path folder) {
		this.folder = folder;
		PROGRAMS.forEach(ChildProcess::require);
		write("resolv.conf", "nameserver " + NAME_SERVER + "\nsearch test\noptions timeout:1\n");
		this.fabric = host("fabric");
	}

	/** Waits for a condition that asks another process, which may still be starting. */
	public static void eventually(String claim, BooleanSupplier condition) {
		Eventually.eventually(claim, Duration.ofMinutes(2), Duration.ofMillis(50), condition);
	}

	/** Returns a host without a network. */
	public Host host(String name) {
		ChildProcess holder = start(
				ChildProcess.command("unshare", "--net", "sh", "-ec", "ip link set lo up; echo ready; exec cat"));
		holder.awaitOutput("ready");
		return new Host(name, holder);
	}

	/** Returns hosts n1, n2 and so on, at 10.0.0.11, 10.0.0.12 and so on. */
	public List<Host> hosts(int count) {
		return IntStream.rangeClosed(1, count)
			.mapToObj((i) -> host("n" + i).plug("eth0", "lan", "10.0.0." + (10 + i) + "/24"))
			.toList();
	}

	/**
	 * Replaces the DNS records. Each name is in the search domain of all hosts. Questions
	 * about the domain {@code silent} get no answer.
	 */
	public void dns(Map<String, List<Host>> names) {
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
	public void awaitQuestionAbout(String name) {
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
	public final class Host {

		private final String name;

		private final ChildProcess holder;

		private String ip;

		private Host(String name, ChildProcess holder) {
			this.name = name;
			this.holder = holder;
		}

		public String name() {
			return this.name;
		}

		/** Returns the address of the interface that was plugged in last. */
		public String ip() {
			return this.ip;
		}

		/** Connects a new interface to a network, which exists from its first use. */
		public Host plug(String device, String network, String address) {
			String port = "port" + ++Lab.this.cables;
			if (Lab.this.networks.add(network)) {
				Lab.this.fabric.run("ip link add name " + network + " up type bridge");
			}
			Lab.this.fabric.run("ip link add " + port + " type veth peer name " + device + " netns " + this.holder.pid()
					+ "; ip link set " + port + " master " + network + " up");
			run("ip addr add " + address + " dev " + device + "; ip link set " + device + " up");
			this.ip = address.substring(0, address.indexOf('/'));
			return this;
		}

		/** Replaces the nftables rules of one hook, such as input or output. */
		public void filter(String hook, String rules) {
			chain("inet", "filter", hook, ((hook.equals("input")) ? "iif lo accept; " : "") + rules);
		}

		/** Replaces the address translation rules of one hook. */
		public void nat(String hook, String rules) {
			chain("ip", "nat", hook, rules);
		}

		private void chain(String family, String type, String hook, String rules) {
			String table = "table " + family + " " + type + "_" + hook;
			Path file = write("rules.nft", table + "\ndelete " + table + "\n" + table + " {\nchain rules {\ntype "
					+ type + " hook " + hook + " priority 0; " + rules + "\n}\n}\n");
			command("nft", "-f", file.toString()).run();
		}

		public String run(String script) {
			return command("sh", "-ec", script).run();
		}

		private ChildProcess.Command command(String program, String... arguments) {
			return onThisHost(ChildProcess.command(program, arguments));
		}

		private ChildProcess.Command onThisHost(ChildProcess.Command command) {
			return command.through("nsenter", "--target", Long.toString(this.holder.pid()), "--net");
		}

		/** Starts a process on this host, where it uses the name server of the lab. */
		public ChildProcess start(ChildProcess.Command command) {
			return own(withNameServer(command).start());
		}

		/** Starts an {@linkplain ChildProcess.Command#startInteractive interactive} one. */
		public ChildProcess startInteractive(ChildProcess.Command command) {
			return own(withNameServer(command).startInteractive());
		}

		private ChildProcess.Command withNameServer(ChildProcess.Command command) {
			return onThisHost(command.through("unshare", "--mount", "sh", "-ec",
					"mount --bind \"$0\" /etc/resolv.conf; exec \"$@\"",
					Lab.this.folder.resolve("resolv.conf").toString()));
		}

		/** Removes this host from all networks, provided that its processes have ended. */
		public void remove() {
			this.holder.kill();
		}

	}

}
