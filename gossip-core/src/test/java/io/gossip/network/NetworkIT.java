package io.gossip.network;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.Lab;
import io.gossip.testing.SlowMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Lab.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs real nodes behind firewalls, address translation and name servers, with and
 * without a key. Each test has its own namespaces, so that they can run concurrently.
 */
@Tag("system")
@Execution(ExecutionMode.CONCURRENT)
@ParameterizedClass(name = "encrypted: {0}")
@ValueSource(booleans = { false, true })
class NetworkIT {

	private static final String KEY = "q0Xc1f8mJ3k9ZP7vT2bYw5Ln4RgH6sDaE+UoViK/NxM=";

	private static final String SEED = "seeds=10.0.0.11";

	private static final String VIRTUAL = "10.96.0.10";

	@Parameter
	private boolean isEncrypted;

	private Lab lab;

	@BeforeEach
	void createLab(@TempDir Path folder) {
		this.lab = new Lab(folder);
	}

	@AfterEach
	void closeLab() {
		if (this.lab != null) {
			this.lab.close();
		}
	}

	/** Returns a JVM that caches names forever, and has few file descriptors. */
	private static ChildProcess.Command java(Class<?> main) {
		return ChildProcess.java("-Xmx64m", "-Dsun.net.inetaddr.ttl=-1", main.getName())
			.through("prlimit", "--nofile=512");
	}

	/** Starts a node with the name of its host. Each setting has the form name=value. */
	private LabNode node(Lab.Host host, String... settings) {
		return namedNode(host, host.name(), settings);
	}

	private LabNode namedNode(Lab.Host host, String name, String... settings) {
		return new LabNode(name, host.startInteractive(nodeCommand(name, settings)));
	}

	private ChildProcess.Command nodeCommand(String name, String... settings) {
		String security = this.isEncrypted ? "security.key=" + KEY : "security.allow-unencrypted=true";
		return java(NodeProcess.class).arguments("node.name=" + name, security).arguments(settings);
	}

	private List<LabNode> start(List<Lab.Host> hosts, String... settings) {
		return hosts.stream().map((host) -> node(host, settings)).toList();
	}

	private static List<LabNode> united(List<LabNode> nodes) {
		String names = nodes.stream().map(LabNode::name).sorted().toList().toString();
		nodes.forEach((node) -> node.await("members", names));
		return nodes;
	}

	/**
	 * Checks that metadata, values and messages spread, and that no member has failed.
	 */
	private static void assertWorks(List<LabNode> nodes) {
		assertSpreads(nodes);
		nodes.forEach((node) -> assertThat(node.ask("events")).doesNotContain("Failed"));
	}

	private static void assertSpreads(List<LabNode> nodes) {
		LabNode last = united(nodes).get(nodes.size() - 1);
		String text = UUID.randomUUID().toString();
		last.perform("version " + text);
		last.perform("value " + text);
		last.perform("publish all-" + text);
		for (LabNode node : nodes.subList(0, nodes.size() - 1)) {
			node.await("versions", text);
			node.await("value", text);
			node.await("received", "all-" + text);
			node.perform("send " + last.name() + " " + node.name() + text);
			last.await("received", node.name() + text);
		}
	}

	@Test
	void everyFeatureWorksIfOnlyTcpPasses() {
		List<Lab.Host> hosts = this.lab.hosts(5);
		hosts.forEach((host) -> host.filter("input", "udp dport 7946 drop"));
		List<LabNode> nodes = start(hosts, SEED);
		assertWorks(nodes);
		nodes.forEach((node) -> node.await("gauge", "5"));
		eventually("one node owns the job",
				() -> nodes.stream().filter((node) -> node.ask("owns").equals("true")).count() == 1);
		nodes.get(4).perform("leave");
		nodes.get(3).kill();
		for (LabNode node : nodes.subList(0, 3)) {
			node.await("events", "Failed n4");
			assertThat(node.ask("events")).contains("Left n5").containsOnlyOnce("Failed");
			assertThat(node.ask("warnings")).contains("UDP does not pass");
			assertThat(node.log()).filteredOn((line) -> line.contains("UDP does not pass")).hasSize(1);
		}
	}

	@Test
	void oneMemberWithoutUdpWorksAmongOthersAndReturnsToUdp() {
		List<Lab.Host> hosts = this.lab.hosts(4);
		hosts.get(3).filter("input", "udp dport 7946 drop");
		List<LabNode> nodes = start(hosts, SEED);
		assertWorks(nodes);
		nodes.get(0).await("warnings", "between this node and n4,");
		hosts.get(3).filter("input", "");
		nodes.forEach((node) -> node.await("warnings", String::isEmpty));
		assertWorks(nodes);
	}

	@Test
	void aKeyRotationCanBeFollowedIfOnlyTcpPasses() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		hosts.forEach((host) -> host.filter("input", "udp dport 7946 drop"));
		List<LabNode> nodes = united(
				start(hosts, SEED, "security.key=" + KEY.replace('q', 'r'), "security.previous-key=" + KEY));
		nodes.forEach((node) -> node.await("pendingMembers", "[]"));
	}

	private List<Lab.Host> hostsInTwoNetworks() {
		return IntStream.rangeClosed(1, 3).mapToObj((i) -> {
			Lab.Host host = this.lab.host("n" + i).plug("eth0", "own" + i, "172.2" + i + ".0.2/16");
			host.run("ip route add default via 172.2" + i + ".0.1");
			return host.plug("eth1", "lan", "10.0.0.1" + i + "/24");
		}).toList();
	}

	@Test
	void aHostInTwoNetworksAdvertisesTheOneOfItsSeedAndFollowsANewAddress() {
		List<Lab.Host> hosts = hostsInTwoNetworks();
		List<LabNode> nodes = start(hosts, SEED);
		assertWorks(nodes);
		assertThat(nodes).extracting((node) -> node.ask("address"))
			.containsExactly("10.0.0.11", "10.0.0.12", "10.0.0.13");
		hosts.get(2).run("ip addr flush dev eth1; ip addr add 10.0.0.99/24 dev eth1");
		nodes.get(2).await("address", "10.0.0.99");
		eventually("messages reach the new address", () -> {
			nodes.get(0).perform("send n3 moved");
			return nodes.get(2).ask("received").contains("moved");
		});
	}

	@Test
	void theAddressCanBeChosenBySubnetOrInterfaceAndIsOtherwiseThatOfTheDefaultRoute() {
		List<Lab.Host> hosts = hostsInTwoNetworks();
		assertThat(node(hosts.get(0), "transport.advertise-address=10.0.0.0/8").ask("address")).isEqualTo("10.0.0.11");
		assertThat(node(hosts.get(1), "transport.advertise-address=eth1").ask("address")).isEqualTo("10.0.0.12");
		hosts.get(2).run("ip route replace default via 10.0.0.1");
		assertThat(node(hosts.get(2)).ask("address")).isEqualTo("10.0.0.13");
	}

	@Test
	void twoNodesOnALaptopStayTogetherWhenItChangesItsNetwork() {
		Lab.Host laptop = this.lab.host("laptop").plug("wlan0", "lan", "192.168.1.7/24");
		LabNode first = namedNode(laptop, "n1", "seeds=localhost");
		first.await("members", "n1");
		List<LabNode> nodes = united(List.of(first, namedNode(laptop, "n2", "seeds=localhost")));
		laptop.run("ip addr flush dev wlan0; ip addr add 10.20.0.7/24 dev wlan0; ip route add default via 10.20.0.1");
		nodes.forEach((node) -> node.await("address", "10.20.0.7"));
		assertWorks(nodes);
	}

	@Test
	void connectionsComeFromTheBoundAddress() {
		List<LabNode> nodes = new ArrayList<>();
		for (Lab.Host host : this.lab.hosts(2)) {
			String second = host.ip().replace(".0.0.", ".0.0.1");
			host.run("ip addr add " + second + "/24 dev eth0");
			host.filter("input", "ip saddr != 10.0.0.111-10.0.0.112 drop");
			nodes.add(node(host, "seeds=10.0.0.111", "transport.bind-address=" + second));
		}
		assertWorks(nodes);
	}

	/** Returns a container at 172.17.0.2, whose gossip port its host publishes. */
	private Lab.Host containerOn(Lab.Host host, String name) {
		String published = host.ip();
		host.plug("docker0", "docker-" + name, "172.17.0.1/16").run("echo 1 > /proc/sys/net/ipv4/ip_forward");
		host.nat("prerouting", "ip daddr " + published + " meta l4proto { tcp, udp } th dport 7946 dnat to 172.17.0.2");
		host.nat("postrouting", "ip saddr 172.17.0.0/16 masquerade");
		Lab.Host container = this.lab.host(name).plug("eth0", "docker-" + name, "172.17.0.2/16");
		container.run("ip route add default via 172.17.0.1");
		return container;
	}

	@Test
	void aNodeBehindNatIsToldWhereItsSeedSeesIt() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		node(hosts.get(0)).await("members", "n1");
		LabNode hidden = node(containerOn(hosts.get(1), "c2"), SEED);
		String problem = "10.0.0.11:7946 sees this node at 10.0.0.12 but cannot reach it at its advertised address"
				+ " 172.17.0.2:7946. Set gossip.transport.advertise-address";
		hidden.await("warnings", problem);
		eventually("it is logged", () -> hidden.log().toString().contains(problem));
		assertThat(hidden.log()).noneMatch((line) -> line.contains("garbage collection"));
	}

	@Test
	void runningMembersWithOneAddressAreReported() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		List<LabNode> nodes = List.of(node(containerOn(hosts.get(0), "c1")),
				node(containerOn(hosts.get(1), "c2"), SEED));
		nodes.forEach((node) -> node.await("warnings", "advertise the same address 172.17.0.2:7946 (c1, c2)"));
	}

	@Test
	void aNodeThatAdmitsNoConnectionsSaysSoUntilItDoes() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		hosts.get(1).filter("input", "tcp dport 7946 drop");
		LabNode walled = start(hosts, SEED).get(1);
		walled.await("warnings", "over UDP, but not over TCP");
		hosts.get(1).filter("input", "");
		walled.await("warnings", String::isEmpty);
	}

	@Test
	void aNodeWhoseTcpPortIsBlockedWhileItRunsSaysSo() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		List<LabNode> nodes = start(hosts, SEED);
		assertWorks(nodes);
		hosts.get(1).filter("input", "tcp dport 7946 drop");
		nodes.get(0).perform("publish blocked");
		nodes.get(1).await("warnings", "over UDP, but not over TCP");
	}

	@Test
	void aMemberWhoseOutgoingTcpIsBlockedIsNamedByTheOneThatMissesItsMessages() {
		List<Lab.Host> hosts = this.lab.hosts(3);
		List<LabNode> nodes = start(hosts, SEED);
		assertWorks(nodes);
		hosts.get(1).filter("output", "ip daddr 10.0.0.13 tcp dport 7946 drop");
		nodes.get(1).perform("publish blocked");
		nodes.get(2).await("warnings", "outgoing TCP on 10.0.0.12");
		assertThat(nodes.get(0).ask("warnings")).isEmpty();
	}

	@Test
	void aSeedThatIsDownBehindASidecarIsNotSaidToLackAKey() {
		Lab.Host host = this.lab.hosts(2).get(1);
		host.start(java(HangingUpProxy.class));
		host.nat("output", "tcp dport 7946 redirect to " + HangingUpProxy.PORT);
		eventually("the proxy listens", () -> host.run("ss -ltn").contains(":" + HangingUpProxy.PORT));
		LabNode node = node(host, SEED);
		node.await("warnings", "accepted the connection but did not answer (another program on that port");
		assertThat(node.log() + node.ask("warnings")).doesNotContain("plaintext").doesNotContain("no key");
	}

	@Test
	void runningOutOfFileDescriptorsIsOneWarning() {
		List<LabNode> nodes = start(this.lab.hosts(3), SEED);
		assertWorks(nodes);
		LabNode starved = nodes.get(0);
		int lines = SlowMachine.unexplained(starved.log()).size();
		starved.perform("hoard");
		LabNode knocking = node(this.lab.host("n4").plug("eth0", "lan", "10.0.0.14/24"), SEED);
		starved.await("drops", (drops) -> drops.matches(".*no-file-descriptor=([3-9]|\\d\\d).*"));
		assertThat(SlowMachine.unexplained(starved.log()).stream().skip(lines)).singleElement()
			.asString()
			.contains("file descriptors");
		starved.perform("release");
		assertWorks(List.of(starved, nodes.get(1), nodes.get(2), knocking));
	}

	@Test
	void theAddressOfAMemberThatHasLeftIsNotContactedAlthoughDnsStillListsIt() {
		List<Lab.Host> hosts = this.lab.hosts(4);
		this.lab.dns(Map.of("production", hosts.subList(0, 3)));
		List<LabNode> production = united(start(hosts.subList(0, 3), "seeds=production"));
		production.get(2).perform("leave");
		united(production.subList(0, 2));
		LabNode staging = namedNode(hosts.get(2), "staging");
		staging.await("members", "staging");
		// The lookups that find this island also find the stale address.
		LabNode island = node(hosts.get(3));
		island.await("members", "n4");
		this.lab.dns(Map.of("production", hosts));
		assertWorks(List.of(production.get(0), production.get(1), island));
		assertThat(staging.ask("events")).isEqualTo("[]");
	}

	@Test
	void theLastInstanceOfAServiceIsNotIsolatedWhenItsPeerLeaves() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		this.lab.dns(Map.of("orders", hosts));
		List<LabNode> nodes = start(hosts, "seeds=orders");
		assertWorks(nodes);
		int lines = SlowMachine.unexplained(nodes.get(0).log()).size();
		nodes.get(1).perform("leave");
		nodes.get(0).await("owns", "true");
		assertThat(SlowMachine.unexplained(nodes.get(0).log())).hasSize(lines);
	}

	@Test
	void aConnectionThatAMiddleboxHasForgottenIsReplaced() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		List<LabNode> nodes = start(hosts, SEED);
		assertWorks(nodes);
		String ports = hosts.get(0)
			.run("ss -Htn state established dport = 7946")
			.lines()
			.map((line) -> line.strip().split("\\s+")[2].replaceAll(".*:", ""))
			.collect(Collectors.joining(", ", "{ ", " }"));
		hosts.get(1).filter("input", "tcp sport " + ports + " drop");
		eventually("a message arrives although the sender never stops writing", () -> {
			nodes.get(0).perform("send n2 after");
			return nodes.get(1).ask("received").contains("after");
		});
	}

	/**
	 * Sends each new flow to the virtual address to one of the targets, as kube-proxy
	 * does.
	 */
	private static void balance(Lab.Host host, List<Lab.Host> targets) {
		String choices = IntStream.range(0, targets.size())
			.mapToObj((i) -> i + " : " + targets.get(i).ip())
			.collect(Collectors.joining(", "));
		host.run("ip route replace " + VIRTUAL + " dev eth0");
		host.nat("output",
				"ip daddr " + VIRTUAL + " dnat to numgen inc mod " + targets.size() + " map { " + choices + " }");
	}

	@Test
	void aJoinerThatReachesItselfThroughAVirtualAddressKeepsCalmAndTriesANewConnection() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		LabNode first = node(hosts.get(0));
		balance(hosts.get(1), hosts.subList(1, 2));
		LabNode joiner = node(hosts.get(1), "seeds=" + VIRTUAL, "join-timeout-ms=1000");
		joiner.await("attempts", (attempts) -> Integer.parseInt(attempts) >= 4);
		assertThat(joiner.ask("warnings")).as("after the join timeout").isEmpty();
		balance(hosts.get(1), hosts);
		assertWorks(List.of(first, joiner));
	}

	@Test
	void islandsBehindAVirtualAddressUnite() {
		List<Lab.Host> hosts = this.lab.hosts(4);
		IntStream.range(0, 4).forEach((i) -> balance(hosts.get(i), List.of(hosts.get(i ^ 1))));
		List<LabNode> nodes = start(hosts, "seeds=" + VIRTUAL);
		united(nodes.subList(0, 2));
		united(nodes.subList(2, 4));
		hosts.forEach((host) -> balance(host, hosts));
		assertWorks(nodes);
	}

	/**
	 * Each silent name hangs for 150 seconds, which is longer than the test waits.
	 */
	@Test
	void namesThatDnsDoesNotAnswerKeepNoNodeFromJoiningThroughAnother() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		this.lab.dns(Map.of("orders", hosts.subList(0, 1)));
		LabNode first = node(hosts.get(0));
		first.await("members", "n1");

		LabNode joiner = new LabNode("n2",
				hosts.get(1)
					.startInteractive(nodeCommand("n2", "seeds=a.silent.,b.silent.,orders", "join-timeout-ms=600000")
						.environment("RES_OPTIONS", "timeout:30 attempts:5")));

		assertWorks(List.of(first, joiner));
		assertThat(SlowMachine.unexplained(joiner.log())).allMatch((line) -> line.contains("INFO values - "));
	}

	@Test
	void aNodeWaitsForItsOwnNameAndFollowsItFromAStaleAddress() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		this.lab.dns(Map.of("other", hosts.subList(1, 2)));
		LabNode node = node(hosts.get(0), "transport.advertise-address=pod", "join-timeout-ms=600000");
		this.lab.awaitQuestionAbout("pod");

		this.lab.dns(Map.of("pod", hosts.subList(1, 2)));
		node.await("address", "10.0.0.12");

		this.lab.dns(Map.of("pod", hosts.subList(0, 1)));
		node.await("address", "10.0.0.11");
	}

	@Test
	void aPathThatDropsLargePacketsIsReportedOnBothSides() {
		List<Lab.Host> hosts = this.lab.hosts(2);
		LabNode first = node(hosts.get(0));
		first.await("members", "n1");
		first.perform("value " + "x".repeat(250));
		hosts.get(1).filter("input", "meta l4proto tcp meta length > 300 drop");

		LabNode joiner = node(hosts.get(1), SEED, "join-timeout-ms=1000");
		joiner.await("warnings", "has not received the members and values");
		assertThat(joiner.ask("owns")).isEqualTo("false");
		first.perform("publish " + "x".repeat(2000));
		first.await("warnings", "TCP from this node to n2 fails or stalls");

		hosts.get(1).filter("input", "");
		List.of(first, joiner).forEach((node) -> node.await("warnings", String::isEmpty));
		assertWorks(List.of(first, joiner));
	}

	@Test
	void aChangeInDnsIsSeenAlthoughTheJvmCachesForever() {
		List<Lab.Host> hosts = this.lab.hosts(3);
		this.lab.dns(Map.of("orders", hosts.subList(2, 3)));
		List<LabNode> nodes = start(hosts.subList(0, 2), "seeds=orders");
		nodes.forEach((node) -> node.await("attempts", (attempts) -> Integer.parseInt(attempts) >= 2));
		this.lab.dns(Map.of("orders", hosts.subList(0, 2)));
		assertWorks(nodes);
	}

}
