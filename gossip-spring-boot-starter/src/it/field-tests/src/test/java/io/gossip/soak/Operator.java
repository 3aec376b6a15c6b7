package io.gossip.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import io.gossip.soak.Event.Fault;
import io.gossip.testing.TestKeys;

/**
 * Deploys and disturbs the services, one step at a time. The seed determines the order of
 * the steps, their victims and their lengths, but not how the processes are scheduled.
 */
final class Operator {

	private static final int REPLICAS = 3;

	private final Platform platform;

	private final Random random;

	private final List<String> commonSettings;

	private List<String> settings;

	Operator(Platform platform, long seed, List<String> commonSettings) {
		this.platform = platform;
		this.random = new Random(seed);
		this.commonSettings = commonSettings;
		this.settings = with("--gossip.security.key=" + TestKeys.KEY);
	}

	private List<String> with(String... keys) {
		return Stream.concat(this.commonSettings.stream(), Stream.of(keys)).toList();
	}

	/**
	 * Starts the services, runs rounds of all kinds of step, and rotates the key. No
	 * round begins in the last quarter, which has only deployments, so that in an hour
	 * even the warnings that last ten minutes must end before the rotation replaces all
	 * instances.
	 * @param duration the time until the rotation, which is extended to one whole round
	 */
	void run(Duration duration) {
		for (int i = 0; i < REPLICAS; i++) {
			Platform.SERVICES.forEach((service) -> this.platform.add(service, this.settings));
		}
		this.platform.awaitAgreement();
		Instant start = Instant.now();
		this.platform.record(new Event.Formed(start.toEpochMilli()));
		do {
			shuffled(List.<Runnable>of(this::deploy, this::kill, this::freeze, this::partition, this::partitionBriefly,
					this::hang))
				.forEach(this::perform);
		}
		while (Instant.now().isBefore(start.plus(duration.multipliedBy(3).dividedBy(4))));
		while (Instant.now().isBefore(start.plus(duration))) {
			perform(this::deploy);
		}
		rotateKey();
	}

	private void perform(Runnable step) {
		step.run();
		this.platform.runFor(seconds(1, 20));
	}

	private void deploy() {
		String service = shuffled(Platform.SERVICES).get(0);
		replace(service, restartable(), this.random.nextBoolean());
		this.platform.awaitAgreement();
	}

	/** As on Kubernetes, an instance is still shutting down while the next one starts. */
	private void replace(String service, List<String> candidates, boolean startsFirst) {
		this.platform.record(new Event.Deployment(System.currentTimeMillis(), service));
		for (String old : candidates) {
			if (!History.serviceOf(old).equals(service)) {
				continue;
			}
			if (startsFirst) {
				this.platform.add(service, this.settings);
				this.platform.stop(old);
			}
			else {
				this.platform.stop(old);
				this.platform.add(service, this.settings);
			}
		}
	}

	/** The instance comes back with its name and address, like a restarted container. */
	private void kill() {
		String victim = shuffled(restartable()).get(0);
		inject(Fault.Kind.KILL, Set.of(victim), () -> this.platform.kill(victim));
		this.platform.start(victim, this.settings);
		this.platform.awaitAgreement();
	}

	private void freeze() {
		String victim = shuffled(this.platform.instances()).get(0);
		// Short freezes end before the failure, or just as the others declare it.
		Duration length = this.random.nextBoolean() ? seconds(1, 6) : seconds(6, 30);
		inject(Fault.Kind.FREEZE, Set.of(victim), () -> {
			this.platform.freeze(victim);
			this.platform.runFor(length);
			this.platform.resume(victim);
		});
	}

	private void partition() {
		int all = this.platform.instances().size();
		Set<String> side = drawSide();
		Duration length = seconds(5, 25);
		inject(Fault.Kind.PARTITION, side, () -> {
			this.platform.partition(side);
			this.platform.awaitHealth("each side has declared the other one failed", (health) -> health.suspected() == 0
					&& health.alive() == (side.contains(health.instance()) ? side.size() : all - side.size()));
			this.platform.runFor(length);
			this.platform.heal();
		});
	}

	private void partitionBriefly() {
		Set<String> side = drawSide();
		Duration length = seconds(1, 6);
		inject(Fault.Kind.BRIEF_PARTITION, side, () -> {
			this.platform.partition(side);
			this.platform.runFor(length);
			this.platform.heal();
		});
	}

	private Set<String> drawSide() {
		List<String> all = shuffled(this.platform.instances());
		return Set.copyOf(all.subList(0, 1 + this.random.nextInt(all.size() / 2)));
	}

	private void inject(Fault.Kind kind, Set<String> victims, Runnable fault) {
		long start = System.currentTimeMillis();
		fault.run();
		long repaired = System.currentTimeMillis();
		this.platform.awaitAgreement();
		this.platform.record(new Fault(start, kind, victims, repaired, System.currentTimeMillis()));
	}

	private void hang() {
		String victim = shuffled(this.platform.instances()).get(0);
		long start = System.currentTimeMillis();
		this.platform.hang(victim);
		this.platform.runFor(seconds(5, 40));
		this.platform.recover(victim);
		long repaired = System.currentTimeMillis();
		this.platform.awaitCallsTo(victim);
		this.platform.record(new Event.Hang(start, victim, repaired, System.currentTimeMillis()));
	}

	/** Follows the steps in {@code security.md}. */
	private void rotateKey() {
		this.platform.record(new Event.Rotation(System.currentTimeMillis()));
		String oldId = this.platform.healthOf(Platform.LONG_LIVED).key();
		String newKey = "--gossip.security.key=" + TestKeys.OTHER_KEY;
		for (List<String> keys : List.of(with(newKey, "--gossip.security.previous-key=" + TestKeys.KEY),
				with(newKey))) {
			this.settings = keys;
			Platform.SERVICES.forEach((service) -> replace(service, this.platform.instances(), true));
			this.platform.awaitAgreement();
			this.platform.awaitHealth("every member has the new key",
					(health) -> !health.key().equals(oldId) && health.pendingMembers().isEmpty());
		}
	}

	private List<String> restartable() {
		return this.platform.instances().stream().filter((name) -> !name.equals(Platform.LONG_LIVED)).toList();
	}

	private <T> List<T> shuffled(List<T> items) {
		List<T> result = new ArrayList<>(items);
		Collections.shuffle(result, this.random);
		return result;
	}

	private Duration seconds(int from, int to) {
		return Duration.ofMillis(this.random.nextInt(from * 1000, to * 1000));
	}

}
