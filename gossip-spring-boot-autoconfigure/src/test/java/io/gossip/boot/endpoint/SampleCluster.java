package io.gossip.boot.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.boot.cache.CachesDescriptor;
import io.gossip.boot.discovery.Availability;
import io.gossip.diagnostics.JobStatus;
import io.gossip.diagnostics.JobStatus.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * An answer of the endpoint that nobody has to start nodes for: clusters of any size in
 * which something happens. The page is looked at and measured with them.
 */
final class SampleCluster {

	private static final Instant NOW = Instant.parse("2026-03-04T06:10:02Z");

	private static final List<String> SERVICES = List.of("orders", "payments", "gateway", "quotes", "search");

	private static final int MAX_HEARD = 128;

	/** Five zones for large clusters. */
	static final String[] ZONES = { "eu-west-1a", "eu-west-1b", "eu-west-1c", "us-east-1a", "us-east-1b" };

	private final SplittableRandom random = new SplittableRandom(7);

	private final String name;

	private final List<MemberDescriptor> members = new ArrayList<>();

	private final List<EventDescriptor> events = new ArrayList<>();

	private final List<ValueDescriptor> values = new ArrayList<>();

	private final List<JobDescriptor> jobs = new ArrayList<>();

	private CachesDescriptor caches = CachesDescriptor.NONE;

	private String unreachable = "none";

	private SampleCluster(String name) {
		this.name = name;
	}

	/** Three nodes, one of which is silent. */
	static GossipDescriptor ofThree() {
		SampleCluster cluster = new SampleCluster("sample");
		for (int i = 1; i <= 3; i++) {
			cluster.add("node-" + i, "zone-" + i, "quotes", Duration.ofSeconds(61 - 3L * i));
			cluster.event("Joined", i - 1, 61_000 - 3000L * i, null, null);
		}
		cluster.events.remove(0);
		cluster.suspect(2, 900, 0);
		return cluster.describe(0);
	}

	/** Twelve nodes: one is silent, one has failed, and two were restarted. */
	static GossipDescriptor ofTwelve() {
		SampleCluster cluster = new SampleCluster("shop");
		for (int i = 0; i < 12; i++) {
			String service = SERVICES.get(i % 4);
			cluster.add(service + "-" + (1 + i / 4), "eu-west-1" + "abc".charAt(i % 3), service, Duration.ofHours(9));
		}
		cluster.restart(3, 160_000);
		cluster.restart(7, 141_000);
		cluster.fail(10, 95_000, 3);
		cluster.suspect(5, 1400, 0, 6, 7);
		return cluster.describe(0);
	}

	/**
	 * A deployment in which several members get no calls.
	 * @param arePods whether the members have the names of Kubernetes pods, or the
	 * default ones
	 */
	static GossipDescriptor deployment(int size, boolean arePods) {
		SampleCluster cluster = new SampleCluster("shop");
		for (int i = 0; i < size; i++) {
			String service = (i % 2 == 0) ? "catalog" : "order-service";
			String name = arePods ? service + "-7d9f8b6c5" + "df".charAt(i % 2) + "-x2k" + (10 + i)
					: service + "@10.0.0." + (1 + i) + ":7946";
			cluster.add(name, "", service, Duration.ofHours(2));
		}
		List<Availability> reasons = List.of(Availability.DRAINING, Availability.EJECTED, Availability.STARTING);
		for (int i = 0; i < Math.min(reasons.size(), size - 1); i++) {
			MemberDescriptor old = cluster.members.get(i + 1);
			cluster.members.set(i + 1,
					new MemberDescriptor(old.id(), old.name(), old.address(), old.zone(), old.state(), reasons.get(i),
							false, false, old.since(), null, 1, old.startId(), 1, old.metadata(), null));
		}
		cluster.event("Joined", Math.min(3, size - 1), 14_000, null, null);
		cluster.event("Updated", 1, 3000, null, "draining");
		cluster.values
			.add(new ValueDescriptor("new-checkout", "on", cluster.members.get(1).name(), null, NOW.minusSeconds(70)));
		return cluster.describe(0);
	}

	/**
	 * A cluster whose last member has failed.
	 * @param pattern the names, with a format specifier for the number
	 */
	static GossipDescriptor withFailure(int size, String pattern) {
		SampleCluster cluster = new SampleCluster("shop");
		for (int i = 0; i < size; i++) {
			cluster.add(String.format(Locale.ROOT, pattern, 100 + i), ZONES[i % 3], "payments", Duration.ofHours(2));
		}
		cluster.restart(1, 30_000);
		cluster.fail(size - 1, 4000, 1);
		return cluster.describe(0);
	}

	/** Three healthy instances, of which one does not list a cache. */
	static GossipDescriptor withCaches() {
		return service("orders-", List.of());
	}

	/** The same with seven jobs. */
	static GossipDescriptor withJobs() {
		return service("orders-", List.of("Invoices.send", "Outbox.poll", "Carts.expire",
				"CleanUpJob.deleteExpiredOrders", "Rates.download", "Reminders.send", "Sitemap.build"));
	}

	/** The same with the names of pods, and fifteen jobs with long names. */
	static GossipDescriptor withLongJobNames() {
		return service("subscription-service-7d9f8b6c5d-x2k1",
				IntStream.range(0, 15)
					.mapToObj((i) -> "SubscriptionRenewalScheduler.sendRemindersForExpiringPlans" + (15 - i))
					.toList());
	}

	/**
	 * Long names of the cluster, service, zones and members, with content for all views.
	 * The last member has failed, and one job runs again after a timeout.
	 * @param pattern the members' names, with a format specifier for the number
	 */
	static GossipDescriptor withLongNames(String pattern) {
		SampleCluster cluster = new SampleCluster("payments-production");
		for (int i = 0; i < 4; i++) {
			cluster.add(String.format(Locale.ROOT, pattern, 100 + i), "eu-central-1" + "abc".charAt(i % 3),
					"payments-reconciliation-worker", Duration.ofHours(2));
		}
		cluster.fail(3, 4000, 1);
		cluster.addJobsAndCaches(List.of("Invoices.send", "Outbox.poll", "Carts.expire",
				"SubscriptionRenewalScheduler.sendRemindersForExpiringPlans", "Rates.download"));
		String owner = cluster.members.get(1).name();
		JobDescriptor.Run run = new JobDescriptor.Run(NOW.minusSeconds(3), NOW.minusSeconds(3), null, owner,
				Outcome.RUNNING, "timeout of 10s, but completed after all");
		cluster.jobs.add(0, new JobDescriptor("Bank.reconcile", owner, false, run, NOW.plusSeconds(17), 0,
				"fixed rate 20s, timeout 10s", 3000L, null));
		return cluster.describe(0);
	}

	private static GossipDescriptor service(String prefix, List<String> jobs) {
		SampleCluster cluster = new SampleCluster("shop");
		for (int i = 0; i < 3; i++) {
			cluster.add(prefix + (i + 1), "", "orders", Duration.ofHours(2));
		}
		cluster.restart(2, 960_000);
		cluster.addJobsAndCaches(jobs);
		return cluster.describe(0);
	}

	/** The first job has failed, the second hangs, and the fifth is paused. */
	private void addJobsAndCaches(List<String> jobs) {
		List<String> names = this.members.stream().map(MemberDescriptor::name).toList();
		for (int i = 0; i < jobs.size(); i++) {
			boolean hangs = i == 1;
			Instant start = NOW.minusSeconds(180 + 300L * i);
			JobDescriptor.Run run = new JobDescriptor.Run(start, start, hangs ? null : this.random.nextLong(3000),
					names.get(i % 2), hangs ? Outcome.RUNNING : (i == 0) ? Outcome.FAILED : Outcome.SUCCEEDED,
					(i == 0) ? "java.net.SocketTimeoutException" : null);
			boolean isPaused = i == 4;
			this.jobs.add(new JobDescriptor(jobs.get(i), (i % 3 == 2) ? names.get(2) : run.instance(), false, run,
					isPaused ? null : start.plusSeconds(hangs ? 60 : 3600L * (i + 1)), hangs ? 420_000 : 0,
					hangs ? "fixed rate 1m" : "fixed rate " + (i + 1) + "h, timeout 10m", hangs ? 480_000L : null,
					isPaused ? new JobStatus.Pause(NOW.minusSeconds(600), names.get(0), "operator") : null));
		}
		this.caches = new CachesDescriptor(
				List.of(new CachesDescriptor.Shared("prices", 3, 3, List.of(), Map.of("requested", 2L), 1204, 2377),
						new CachesDescriptor.Shared("products", 3, 3, List.of(), Map.of(), 86, 190),
						new CachesDescriptor.Shared("users", 3, 2, List.of(names.get(2)), Map.of(), 12, 9)),
				List.of("carts"));
	}

	/** An ordinary morning: restarts, two failures and a false alarm. */
	static GossipDescriptor morning(int size, String... zones) {
		SampleCluster cluster = large(size, 0, zones);
		return cluster.describe(42 * zones.length);
	}

	/** A rack dies, so eight members of one zone do not answer. */
	static GossipDescriptor deadRack(int size, String... zones) {
		SampleCluster cluster = large(size, 300_000, zones);
		for (int i = 0; i < 8; i++) {
			cluster.suspect(zones.length * (40 + i) - 2, 700 + 40 * i, cluster.random.nextInt(size),
					cluster.random.nextInt(size));
		}
		return cluster.describe(42 * zones.length);
	}

	/** The last zone is unreachable, and before that a rack has died. */
	static GossipDescriptor unreachableZone(int size, String... zones) {
		SampleCluster cluster = large(size, 60_000, zones);
		for (int i = 0; i < 14; i++) {
			cluster.fail(zones.length * (180 + i) - 2, 43_000, cluster.random.nextInt(size));
		}
		cluster.unreachable = zones[zones.length - 1];
		cluster.event("ZoneUnreachable", 0, 9000, null, cluster.unreachable);
		return cluster.describe(42 * zones.length);
	}

	private static SampleCluster large(int size, long agoMillis, String... zones) {
		SampleCluster cluster = new SampleCluster("production");
		for (int i = 0; i < size; i++) {
			String zone = zones[i % zones.length];
			String service = SERVICES.get(i / zones.length % SERVICES.size());
			cluster.add(service + "-" + zone.replaceAll("(..)[a-z]*-[a-z]+-", "$1") + "-" + i / zones.length, zone,
					service, Duration.ofHours(5 + i % 90));
		}
		for (int i = 0; i < 6; i++) {
			cluster.restart(20 * zones.length + i * 7, agoMillis + 35_000 - 1500 * i);
		}
		cluster.fail(size / 2 + 1, agoMillis + 23_000, 3);
		cluster.fail(size / 3 + 2, agoMillis + 23_400, 8);
		cluster.event("Suspected", size / 4, agoMillis + 24_000, "node-1", null);
		cluster.event("Recovered", size / 4, agoMillis + 23_000, null, null);
		return cluster;
	}

	private void add(String member, String zone, String service, Duration age) {
		int i = this.members.size();
		String address = switch (this.name) {
			case "sample" -> "127.0.0.1:" + (7946 + i);
			case "payments-production" -> "10.244.113." + (100 + i) + ":7946";
			default -> "10.0." + i / 250 + "." + (1 + i % 250) + ":7946";
		};
		this.members.add(new MemberDescriptor(NodeId.ofName(this.name, member).toString(), member, address, zone,
				MemberState.ALIVE, Availability.AVAILABLE, true, false, NOW.minus(age), null, 1, "00c0ffee", 1,
				new TreeMap<>(Map.of(ServiceMetadata.HTTP_PORT, "8080", ServiceMetadata.SERVICE, service, "version",
						(i % 3 == 0) ? "2.14.0" : "2.14.1")),
				null));
	}

	private void event(String kind, int member, long agoMillis, @Nullable String accuser, @Nullable String change) {
		MemberDescriptor subject = this.members.get(member);
		boolean isFailure = kind.equals("Failed");
		this.events.add(new EventDescriptor(NOW.minusMillis(agoMillis), kind, subject.name(), subject.id(),
				subject.zone(), 1, accuser, isFailure ? 2 : null, isFailure ? 1124L : null, isFailure ? false : null,
				change, null, "4821093"));
	}

	private void restart(int member, long agoMillis) {
		event("Left", member, agoMillis + 9000, null, null);
		event("Joined", member, agoMillis, null, null);
	}

	private void fail(int member, long agoMillis, int accuser) {
		String name = this.members.get(accuser).name();
		event("Suspected", member, agoMillis + 1124, name, null);
		event("Failed", member, agoMillis, name, null);
		change(member, MemberState.FAILED, agoMillis, null);
	}

	private void suspect(int member, long agoMillis, int... accusers) {
		List<String> names = new ArrayList<>();
		for (int accuser : accusers) {
			names.add(this.members.get(accuser).name());
		}
		event("Suspected", member, agoMillis, names.get(0), null);
		change(member, MemberState.SUSPECT, agoMillis, names);
	}

	private void change(int member, MemberState state, long agoMillis, @Nullable List<String> accusers) {
		MemberDescriptor old = this.members.get(member);
		this.members.set(member,
				new MemberDescriptor(old.id(), old.name(), old.address(), old.zone(), state,
						(state == MemberState.FAILED) ? Availability.FAILED : Availability.SUSPECTED, false, false,
						NOW.minusMillis(agoMillis), accusers, old.incarnation(), old.startId(), old.contentVersion(),
						old.metadata(), null));
	}

	private GossipDescriptor describe(int self) {
		MemberDescriptor node = this.members.get(self);
		this.events.sort(Comparator.comparing(EventDescriptor::time).reversed());
		int suspects = (int) this.members.stream().filter((member) -> member.state() == MemberState.SUSPECT).count();
		StatusDescriptor status = new StatusDescriptor(false, List.of(), 0, 0, 8, 0, 0, suspects, suspects, 0, 0, 0,
				Map.of(), null, List.of(), null);
		return new GossipDescriptor(NOW, "1",
				new NodeDescriptor(NodePhase.JOINED, node.id(), node.name(), node.address(), node.zone(),
						node.startId(), 1L),
				this.name, "4821093", this.members, zones(node.zone()), status, null, List.of(), null, List.of(),
				new SpreadDescriptor(31, 118), List.of(new ViewDescriptor("4821093", heard(node))), this.jobs,
				this.caches, new OwnershipDescriptor(null, null, List.of()), this.values, this.events, null);
	}

	private Map<String, Long> heard(MemberDescriptor node) {
		Map<String, Long> heard = new LinkedHashMap<>();
		double share = (double) MAX_HEARD / this.members.size();
		for (MemberDescriptor member : this.members) {
			if (member != node && member.state() == MemberState.ALIVE && !member.zone().equals(this.unreachable)
					&& this.random.nextDouble() < share) {
				heard.put(member.name(), this.random.nextLong(1000));
			}
		}
		return heard;
	}

	private List<ZoneDescriptor> zones(String own) {
		List<ZoneDescriptor> zones = new ArrayList<>();
		for (String zone : new TreeSet<>(this.members.stream().map(MemberDescriptor::zone).toList())) {
			Map<MemberState, Integer> counts = new EnumMap<>(MemberState.class);
			this.members.stream()
				.filter((member) -> member.zone().equals(zone))
				.forEach((member) -> counts.merge(member.state(), 1, Integer::sum));
			double roundTripMillis = zone.equals(own) ? 0.4 : zone.startsWith(own.substring(0, 2)) ? 1.2 : 84;
			zones.add(new ZoneDescriptor(zone, !zone.equals(this.unreachable), counts, roundTripMillis));
		}
		return zones;
	}

}
