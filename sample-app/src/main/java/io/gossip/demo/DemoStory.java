package io.gossip.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.gossip.Address;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.diagnostics.JobStatus;

import org.springframework.boot.availability.ReadinessState;

/**
 * Runs the steps of the demo. A step is done when the views and events of the nodes show
 * its result. If they do not show it within the limit, the demo fails.
 */
final class DemoStory {

	private static final long POLL_MILLIS = 10;

	private static final String FLAG = "new-checkout";

	/** How long calls to a node may still fail after the others know of its failure. */
	private static final long CALLS_LATE_NANOS = Duration.ofMillis(500).toNanos();

	private final List<DemoNode> nodes;

	private final List<DemoNode> survivors;

	private final DemoNode victim;

	private final Duration stepLimit;

	private final DemoConsole console;

	/**
	 * Creates the steps.
	 * @param nodes three nodes that do not run yet; the last one will crash
	 * @param stepLimit how long a step may take
	 * @param console the console to print to
	 */
	DemoStory(List<DemoNode> nodes, Duration stepLimit, DemoConsole console) {
		this.nodes = List.copyOf(nodes);
		this.survivors = this.nodes.subList(0, nodes.size() - 1);
		this.victim = this.nodes.getLast();
		this.stepLimit = stepLimit;
		this.console = console;
	}

	/**
	 * Runs the steps.
	 * @throws DemoFailure if a step does not happen
	 */
	void tell() {
		start(this.nodes.getFirst());
		this.console.line("Open " + this.nodes.getFirst().page() + " in a browser to watch.");
		this.nodes.subList(1, this.nodes.size()).forEach(this::start);
		awaitEverybodyJoined();
		awaitEqualViews("all three views agree", this.nodes);
		attack();
		try (DemoLoad load = new DemoLoad(this.survivors)) {
			awaitAnswers(load, System.nanoTime());
			JobStatus.Run lastRun = awaitJob();
			crash(load);
			awaitEqualViews("the views of both survivors agree", this.survivors);
			awaitSuccessor(lastRun);
			restart(load);
			refuseTraffic(load);
		}
		awaitEqualViews("all three views agree again", this.nodes);
	}

	/**
	 * Forges unencrypted packets which claim that the last node has left. The demo fails
	 * if another node accepts them.
	 */
	private void attack() {
		String name = this.victim.name();
		long startNanos = System.nanoTime();
		DemoNode witness = this.survivors.getFirst();
		new DemoStranger(witness.cluster()).remove(witness.statusOf(this.victim).orElseThrow(), this.survivors);
		for (DemoNode survivor : this.survivors) {
			await(survivor.name() + " drops the forged packets", () -> {
				if (survivor.events().first(MemberEvent.Left.class, name, startNanos).isPresent()) {
					throw new DemoFailure(survivor.name() + " accepted the forged claim that " + name + " has left");
				}
				return (survivor.ignoredPackets() >= DemoStranger.PACKETS) ? Optional.of(true) : Optional.empty();
			});
		}
		this.console.event("an attacker without the key claims that " + name + " has left; " + names(this.survivors)
				+ " drop the packets");
	}

	private void awaitAnswers(DemoLoad load, long sinceNanos) {
		int asked = this.nodes.size();
		await("all nodes answer the calls of " + names(this.survivors),
				() -> (load.answeredSince(sinceNanos).size() == asked) ? Optional.of(true) : Optional.empty());
		this.console.event(names(this.survivors) + " call http://quotes/quote in a loop; all " + this.nodes.size()
				+ " instances respond");
	}

	/**
	 * Stops the nodes one after the other. The remaining nodes must see each of them
	 * leave.
	 * @throws DemoFailure if a remaining node does not see it
	 */
	void end() {
		for (int last = this.nodes.size() - 1; last > 0; last--) {
			DemoNode leaver = this.nodes.get(last);
			List<DemoNode> others = this.nodes.subList(0, last);
			long leaveNanos = System.nanoTime();
			leaver.close();
			for (DemoNode observer : others) {
				await(observer.name() + " sees " + leaver.name() + " leave",
						() -> observer.events().first(MemberEvent.Left.class, leaver.name(), leaveNanos));
			}
			this.console.event(names(others) + " saw " + leaver.name() + " leave");
		}
		this.nodes.getFirst().close();
	}

	private void start(DemoNode node) {
		List<Address> seeds = this.nodes.stream().filter(DemoNode::isUp).map(DemoNode::gossipAddress).toList();
		node.start(seeds);
		this.console.event(node.name() + " is up: gossip " + node.gossipAddress() + ", HTTP port " + node.httpPort());
	}

	private void awaitEverybodyJoined() {
		for (DemoNode observer : this.nodes) {
			for (DemoNode other : others(observer)) {
				await(observer.name() + " sees " + other.name() + " join",
						() -> observer.events().first(MemberEvent.Joined.class, other.name(), 0));
			}
		}
		this.console.event("each node saw the other two join");
	}

	private void awaitEqualViews(String claim, List<DemoNode> observers) {
		await(claim, () -> {
			long hashes = observers.stream().mapToLong((observer) -> observer.view().hash()).distinct().count();
			boolean agreed = observers.stream().allMatch((observer) -> holdsExactly(observer, observers));
			return (hashes == 1 && agreed) ? Optional.of(true) : Optional.empty();
		});
		this.console.views(observers, this.nodes);
		this.console.done(claim);
	}

	/**
	 * Returns whether the view of a node has exactly these members, all of them alive.
	 */
	private static boolean holdsExactly(DemoNode observer, List<DemoNode> members) {
		return observer.view().size() == members.size() && members.stream()
			.allMatch((member) -> observer.statusOf(member)
				.filter((status) -> status.state() == MemberState.ALIVE)
				.isPresent());
	}

	/** Waits until the scheduled job has run on its owner, and returns that run. */
	private JobStatus.Run awaitJob() {
		DemoNode observer = this.survivors.getFirst();
		JobStatus.Run run = await("the scheduled job runs", () -> {
			JobStatus job = observer.job();
			return Optional.ofNullable(job.owner())
				.flatMap((owner) -> Optional.ofNullable(job.lastRun())
					.filter((last) -> last.instance().equals(owner.name())));
		});
		this.console.event("the job '" + observer.job().name() + "' runs once a second, only on " + run.instance());
		return run;
	}

	private void awaitSuccessor(JobStatus.Run before) {
		DemoNode observer = this.survivors.getFirst();
		JobStatus.Run run = await("the scheduled job runs on a survivor",
				() -> Optional.ofNullable(observer.job().lastRun())
					.filter((last) -> last.scheduledTime().isAfter(before.scheduledTime())
							&& !last.instance().equals(this.victim.name())));
		this.console.event(run.instance().equals(before.instance()) ? "the job keeps running on " + run.instance()
				: run.instance() + " has taken over the job, and made up the missed runs");
	}

	private void crash(DemoLoad load) {
		String name = this.victim.name();
		long crashNanos = System.nanoTime();
		this.victim.crash();
		this.console.event(name + " crashes without notifying the cluster");
		awaitSuspicion(name, crashNanos);
		for (DemoNode survivor : this.survivors) {
			DemoEvents.Seen<MemberEvent.Failed> failed = await(survivor.name() + " declares " + name + " failed",
					() -> survivor.events().first(MemberEvent.Failed.class, name, crashNanos));
			await(survivor.name() + " shows " + name + " as failed",
					() -> survivor.statusOf(this.victim).filter((status) -> status.state() == MemberState.FAILED));
			this.console.event(survivor.name() + " declared " + name + " failed, "
					+ millis(failed.atNanos() - crashNanos) + " ms after the crash");
		}
		reportCalls(load, crashNanos);
	}

	/**
	 * Prints how many calls to the quote service failed since the crash. The demo fails
	 * if a call still fails half a second after both survivors know of the failure.
	 */
	private void reportCalls(DemoLoad load, long crashNanos) {
		long knownNanos = System.nanoTime();
		int enough = 50;
		await(enough + " calls after the failure",
				() -> (load.since(knownNanos).size() >= enough) ? Optional.of(true) : Optional.empty());
		for (DemoNode caller : this.survivors) {
			List<DemoLoad.Call> calls = load.since(crashNanos)
				.stream()
				.filter((call) -> call.caller() == caller)
				.toList();
			List<DemoLoad.Call> failed = calls.stream().filter(DemoLoad.Call::isFailed).toList();
			long lastMillis = failed.stream()
				.mapToLong((call) -> millis(call.startNanos() - crashNanos))
				.max()
				.orElse(0);
			String how = caller.isRetryingCalls() ? " (with retries): " : " (without retries): ";
			this.console
				.event(caller.name() + how + failed.size() + " of " + calls.size() + " calls since the crash failed"
						+ (failed.isEmpty() ? "" : ", the last " + lastMillis + " ms after the crash"));
			if (failed.stream().anyMatch((call) -> call.startNanos() - knownNanos > CALLS_LATE_NANOS)) {
				throw new DemoFailure("a call failed although " + this.victim.name() + " was known to have failed");
			}
		}
	}

	/**
	 * Marks the last node as not ready, so that the other nodes stop calling it. The demo
	 * fails if a call fails meanwhile.
	 */
	private void refuseTraffic(DemoLoad load) {
		String name = this.victim.name();
		long refusedNanos = System.nanoTime();
		this.victim.setReadiness(ReadinessState.REFUSING_TRAFFIC);
		int enough = 100;
		await(enough + " calls after " + name + " has refused traffic",
				() -> (load.since(refusedNanos + CALLS_LATE_NANOS).size() >= enough) ? Optional.of(true)
						: Optional.empty());
		List<DemoLoad.Call> calls = load.since(refusedNanos);
		long lastMillis = calls.stream()
			.filter((call) -> call.by().equals(name))
			.mapToLong((call) -> millis(call.startNanos() - refusedNanos))
			.max()
			.orElse(0);
		long failed = calls.stream().filter(DemoLoad.Call::isFailed).count();
		this.console.event(name + " refuses traffic and receives its last call " + lastMillis + " ms later; " + failed
				+ " of " + calls.size() + " calls failed");
		if (failed > 0) {
			throw new DemoFailure("a call failed while " + name + " was refusing traffic");
		}
		this.victim.setReadiness(ReadinessState.ACCEPTING_TRAFFIC);
	}

	/**
	 * Waits for the suspicion that comes before a failure. One survivor may miss it and
	 * learn only of the failure, but not both.
	 */
	private void awaitSuspicion(String name, long crashNanos) {
		await("a survivor suspects " + name,
				() -> this.survivors.stream()
					.flatMap((survivor) -> suspicion(survivor, name, crashNanos).stream())
					.findFirst());
		for (DemoNode survivor : this.survivors) {
			await(survivor.name() + " hears that " + name + " does not answer",
					() -> survivor.events().first(MemberEvent.class, name, crashNanos));
			suspicion(survivor, name, crashNanos).ifPresent((seen) -> this.console
				.event(survivor.name() + " suspects " + name + ", " + millis(seen.atNanos() - crashNanos)
						+ " ms after the crash (accused by " + nameOf(seen.event().accuser()) + ")"));
		}
	}

	private static Optional<DemoEvents.Seen<MemberEvent.Suspected>> suspicion(DemoNode survivor, String name,
			long sinceNanos) {
		return survivor.events().first(MemberEvent.Suspected.class, name, sinceNanos);
	}

	private void restart(DemoLoad load) {
		String name = this.victim.name();
		long failedIncarnation = this.survivors.stream()
			.flatMap((survivor) -> survivor.statusOf(this.victim).stream())
			.mapToLong(MemberStatus::incarnation)
			.max()
			.orElseThrow();
		DemoNode writer = this.survivors.getFirst();
		writer.values().put(FLAG, "on");
		long restartNanos = System.nanoTime();
		this.console.event(name + " restarts under the same name");
		start(this.victim);
		long upNanos = System.nanoTime();
		for (DemoNode survivor : this.survivors) {
			await(survivor.name() + " sees " + name + " join with an incarnation above " + failedIncarnation,
					() -> survivor.events()
						.first(MemberEvent.Joined.class, name, restartNanos)
						.filter((seen) -> seen.event().incarnation() > failedIncarnation));
		}
		this.console.event(names(this.survivors) + " saw " + name + " rejoin");
		await(name + " has the flag " + FLAG, () -> this.victim.values().get(FLAG));
		this.console.event(name + " received the feature flag that " + writer.name() + " set while it was down: " + FLAG
				+ "=" + this.victim.values().get(FLAG).orElse(""));
		await(name + " answers calls again",
				() -> load.answeredSince(upNanos).contains(name) ? Optional.of(true) : Optional.empty());
		this.console.event(name + " serves calls again, " + millis(System.nanoTime() - upNanos) + " ms after startup");
	}

	private <T> T await(String step, Supplier<Optional<T>> condition) {
		long startNanos = System.nanoTime();
		while (true) {
			Optional<T> result = condition.get();
			if (result.isPresent()) {
				return result.get();
			}
			if (System.nanoTime() - startNanos > this.stepLimit.toNanos()) {
				throw new DemoFailure("step \"" + step + "\" did not complete within " + this.stepLimit.toMillis()
						+ " ms; " + situation());
			}
			pause(step);
		}
	}

	private static void pause(String step) {
		try {
			Thread.sleep(POLL_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new DemoFailure("step \"" + step + "\" was interrupted");
		}
	}

	private String situation() {
		List<String> views = new ArrayList<>();
		for (DemoNode observer : this.nodes) {
			views.add((observer.isUp()) ? observer.name() + " sees "
					+ observer.view()
						.all()
						.stream()
						.map((status) -> status.member().name() + " " + status.state())
						.collect(Collectors.joining(", "))
					: observer.name() + " is down");
		}
		return String.join("; ", views);
	}

	private List<DemoNode> others(DemoNode node) {
		return this.nodes.stream().filter((other) -> other != node).toList();
	}

	private String nameOf(NodeId id) {
		return this.survivors.stream()
			.flatMap((survivor) -> survivor.view().find(id).stream())
			.map((status) -> status.member().name())
			.findFirst()
			.orElse(id.toString());
	}

	private static String names(List<DemoNode> nodes) {
		return nodes.stream().map(DemoNode::name).collect(Collectors.joining(" and "));
	}

	private static long millis(long nanos) {
		return Duration.ofNanos(nanos).toMillis();
	}

}
