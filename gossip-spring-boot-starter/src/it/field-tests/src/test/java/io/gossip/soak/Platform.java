package io.gossip.soak;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.gossip.testing.ChildProcess;
import io.gossip.testing.Eventually;
import io.gossip.testing.Lab;
import io.gossip.testing.Postgres;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs instances as a container platform would. Each has a host of its own, which
 * disappears with it, and one DNS name lists all hosts. The database has another host,
 * which no partition cuts off.
 */
final class Platform implements AutoCloseable {

	static final List<String> SERVICES = List.of("orders", "billing");

	/** The first instance, which is neither killed nor replaced before the rotation. */
	static final String LONG_LIVED = "orders-1";

	private static final String DATABASE = "10.0.0.250";

	/** The pool is small, so that addresses are reused within an hour. */
	private static final int ADDRESSES = 40;

	private final Path folder;

	private final long seed;

	private final Lab lab;

	private final Path database;

	private final Journal journal;

	private final SharedClasses classes;

	private final List<Event> events = new ArrayList<>();

	private final Map<String, Event.Health> health = new HashMap<>();

	/** The hosts of the instances, including those that are killed or shutting down. */
	private final Map<String, Lab.Host> hosts = new LinkedHashMap<>();

	private final Map<String, ChildProcess> running = new LinkedHashMap<>();

	private final Map<String, ChildProcess> stopping = new LinkedHashMap<>();

	private int hostCount;

	private int startCount;

	/**
	 * Starts the database.
	 * @param folder receives the journal, and the log of each process
	 * @param seed determines the items and flags that the instances change
	 */
	Platform(Path folder, long seed) throws IOException {
		this.folder = folder;
		this.seed = seed;
		this.lab = new Lab(folder);
		this.journal = new Journal(folder.resolve("history.jsonl"));
		this.classes = new SharedClasses(folder);
		this.database = Postgres.initialize();
		this.lab.host("database")
			.plug("eth0", "lan", DATABASE + "/24")
			.start(Postgres.server(this.database, DATABASE, 5432))
			.awaitOutput("ready to accept connections");
	}

	static String otherService(String service) {
		return SERVICES.get(1 - SERVICES.indexOf(service));
	}

	/** Returns the names of the running instances, oldest first. */
	List<String> instances() {
		return List.copyOf(this.running.keySet());
	}

	/** Starts an instance on a new host, and waits until it is ready. */
	void add(String service, List<String> settings) {
		String name = service + "-" + ++this.hostCount;
		int number = this.hostCount;
		while (isTaken(addressOf(number))) {
			number++;
		}
		Lab.Host host = this.lab.host(name).plug("eth0", "lan", addressOf(number) + "/24");
		// As in Docker, the MAC address follows from the IP address, so that the ARP
		// caches of the other hosts stay valid when it is reused.
		host.run("ip link set eth0 address 02:00:00:00:00:%02x".formatted(number % ADDRESSES));
		this.hosts.put(name, host);
		updateDns();
		start(name, settings);
	}

	private static String addressOf(int number) {
		return "10.0.0." + (10 + number % ADDRESSES);
	}

	private boolean isTaken(String address) {
		return this.hosts.values().stream().anyMatch((host) -> host.ip().equals(address));
	}

	private void updateDns() {
		this.lab.dns(Map.of("shop", List.copyOf(this.hosts.values())));
	}

	/** Starts an instance on the host of that name, and waits until it is ready. */
	void start(String name, List<String> settings) {
		String service = History.serviceOf(name);
		long start = System.currentTimeMillis();
		this.startCount++;
		ChildProcess.Command command = ChildProcess.java("-Xmx128m", "-Xms128m")
			.arguments(SharedCpu.JVM_OPTIONS)
			.arguments(this.classes.options())
			.arguments(ShopApplication.class.getName())
			.arguments("--spring.application.name=" + service, "--gossip.node.name=" + name,
					"--soak.other-service=" + otherService(service),
					"--soak.seed=" + (this.seed * 1_000_003 + this.startCount),
					"--soak.journal=" + this.folder.resolve("history.jsonl"),
					"--soak.database=jdbc:postgresql://" + DATABASE + "/postgres?user=test")
			.arguments(settings)
			.log(this.folder.resolve("%03d-%s.log".formatted(this.startCount, name)));
		this.running.put(name, this.hosts.get(name).start(command));
		await(name + " is ready", Duration.ofMinutes(3), () -> hasHealthSince(name, start));
	}

	/** Begins a graceful shutdown, after which the host is removed. */
	void stop(String name) {
		ChildProcess process = takeDown(name);
		process.signal("TERM");
		this.stopping.put(name, process);
	}

	/** Kills the process of an instance, and keeps its host. */
	void kill(String name) {
		takeDown(name).kill();
	}

	private ChildProcess takeDown(String name) {
		record(new Event.Down(System.currentTimeMillis(), name));
		return this.running.remove(name);
	}

	void freeze(String name) {
		this.running.get(name).freeze();
	}

	void resume(String name) {
		this.running.get(name).resume();
	}

	/** Lets the requests to an instance wait, as for an exhausted connection pool. */
	void hang(String name) {
		this.running.get(name).writeLine("hang");
	}

	void recover(String name) {
		this.running.get(name).writeLine("recover");
	}

	/** Drops all packets between some instances and the others. */
	void partition(Set<String> side) {
		Map<Boolean, List<Lab.Host>> sides = this.hosts.values()
			.stream()
			.collect(Collectors.partitioningBy((host) -> side.contains(host.name())));
		drop(sides.get(false), sides.get(true));
		drop(sides.get(true), sides.get(false));
	}

	private static void drop(List<Lab.Host> senders, List<Lab.Host> receivers) {
		String addresses = senders.stream().map(Lab.Host::ip).collect(Collectors.joining(", ", "{ ", " }"));
		receivers.forEach((host) -> host.filter("input", "ip saddr " + addresses + " drop"));
	}

	void heal() {
		this.hosts.values().forEach((host) -> host.filter("input", ""));
	}

	/** Waits until the running instances see each other and no other member. */
	void awaitAgreement() {
		await("all shutdowns have ended", Duration.ofMinutes(2), this.stopping::isEmpty);
		awaitHealth("the instances agree", (each) -> each.alive() == this.running.size() && each.suspected() == 0
				&& each.viewHash().equals(healthOf(instances().get(0)).viewHash()));
	}

	/** Waits until all running instances report a health that meets a condition. */
	void awaitHealth(String claim, Predicate<Event.Health> condition) {
		long start = System.currentTimeMillis();
		await(claim, Duration.ofMinutes(1), () -> instances().stream()
			.allMatch((name) -> hasHealthSince(name, start) && condition.test(healthOf(name))));
	}

	/** Waits until an instance has answered a new call of each of its callers. */
	void awaitCallsTo(String name) {
		long start = System.currentTimeMillis();
		int known = this.events.size();
		String service = History.serviceOf(name);
		List<String> callers = instances().stream().filter((each) -> !History.serviceOf(each).equals(service)).toList();
		await(name + " gets calls again", Duration.ofMinutes(1),
				() -> callers.stream()
					.allMatch((caller) -> this.events.subList(known, this.events.size())
						.stream()
						.anyMatch((event) -> event instanceof Event.Call call && call.time() >= start
								&& call.instance().equals(caller) && name.equals(call.target())
								&& call.error() == null)));
	}

	Event.Health healthOf(String name) {
		return this.health.get(name);
	}

	private boolean hasHealthSince(String name, long time) {
		return this.health.containsKey(name) && healthOf(name).time() >= time;
	}

	/** Lets the instances work for a while. */
	void runFor(Duration duration) {
		long start = System.nanoTime();
		await("the time has passed", duration.plusMinutes(1), () -> System.nanoTime() - start >= duration.toNanos());
	}

	private void await(String claim, Duration limit, BooleanSupplier condition) {
		Eventually.eventually(claim + " (see the logs in " + this.folder + ")", limit, Duration.ofMillis(100), () -> {
			observe();
			return condition.getAsBoolean();
		});
	}

	private void observe() {
		for (Event event : this.journal.readNew()) {
			this.events.add(event);
			if (event instanceof Event.Health latest) {
				this.health.put(latest.instance(), latest);
			}
		}
		this.running.forEach((name, process) -> assertThat(process.isAlive())
			.as(() -> name + " is still running. Its log:\n" + process.output())
			.isTrue());
		for (String name : List.copyOf(this.stopping.keySet())) {
			if (!this.stopping.get(name).isAlive()) {
				this.stopping.remove(name);
				this.hosts.remove(name).remove();
				updateDns();
			}
		}
	}

	void record(Event event) {
		this.journal.record(event);
	}

	/** Returns what has happened so far. */
	History history() {
		observe();
		return new History(this.events);
	}

	@Override
	public void close() throws IOException {
		this.lab.close();
		this.journal.close();
		FileSystemUtils.deleteRecursively(this.database);
	}

}
