package io.gossip.soak;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.gossip.soak.Event.Fault;
import io.gossip.soak.Event.Hang;

/** The events of a run, in the order of their times. */
final class History {

	/**
	 * How long a change may take to reach everybody, not counting faults. The guides
	 * promise this for caches after a fault. Their other bounds are shorter, but a busy
	 * machine could break them, so the checks report the measured times instead.
	 */
	static final long BOUND_MILLIS = 10_000;

	private final List<Event> events;

	private final List<Fault> faults;

	private final List<Hang> hangs;

	private final List<Uptime> uptimes = new ArrayList<>();

	History(List<? extends Event> events) {
		this.events = events.stream().map(Event.class::cast).sorted(Comparator.comparingLong(Event::time)).toList();
		this.faults = all(Fault.class);
		this.hangs = all(Hang.class);
		Map<String, Long> ready = new HashMap<>();
		for (Event event : this.events) {
			if (event instanceof Event.Ready up) {
				ready.put(up.instance(), up.time());
			}
			else if (event instanceof Event.Down down) {
				this.uptimes.add(new Uptime(down.instance(), ready.remove(down.instance()), down.time()));
			}
		}
		ready.forEach((instance, time) -> this.uptimes.add(new Uptime(instance, time, end())));
	}

	static String serviceOf(String instance) {
		return instance.substring(0, instance.indexOf('-'));
	}

	<T extends Event> List<T> all(Class<T> type) {
		return this.events.stream().filter(type::isInstance).map(type::cast).toList();
	}

	long start() {
		return this.events.get(0).time();
	}

	long end() {
		return this.events.get(this.events.size() - 1).time();
	}

	List<Fault> faults() {
		return this.faults;
	}

	List<Hang> hangs() {
		return this.hangs;
	}

	List<Uptime> uptimes() {
		return this.uptimes;
	}

	/**
	 * Returns whether a period overlaps a relevant fault or the bound that follows it.
	 */
	boolean isNearFault(long from, long to, Predicate<Fault> isRelevant) {
		return this.faults.stream().anyMatch((fault) -> fault.isNear(from, to) && isRelevant.test(fault));
	}

	/**
	 * Returns by when a change must have taken effect: once the bound has passed without
	 * a relevant fault.
	 */
	long deadline(long time, Predicate<Fault> isRelevant) {
		long deadline = time + BOUND_MILLIS;
		for (Fault fault : this.faults) {
			if (fault.time() <= deadline && isRelevant.test(fault)) {
				deadline = Math.max(deadline, fault.end() + BOUND_MILLIS);
			}
		}
		return deadline;
	}

	/** Returns by when a change on one instance must have reached another. */
	long deadline(long time, String from, String to) {
		return deadline(time, (fault) -> fault.separates(from, to));
	}

	/** Returns the instances of a service that were running when a fault began. */
	Stream<String> instancesAt(Fault fault, String service) {
		return this.uptimes.stream()
			.filter((uptime) -> uptime.from() <= fault.time() && fault.time() <= uptime.to())
			.map(Uptime::instance)
			.filter((instance) -> serviceOf(instance).equals(service));
	}

	/**
	 * Selects the faults that separate any two instances of the service of an instance.
	 */
	Predicate<Fault> splitsServiceOf(String instance) {
		return (fault) -> {
			List<String> all = instancesAt(fault, serviceOf(instance)).toList();
			return all.stream().anyMatch((other) -> fault.separates(all.get(0), other));
		};
	}

	/** The time from the readiness of a process until it was stopped or killed. */
	record Uptime(String instance, long from, long to) {

		boolean contains(String name, long time) {
			return this.instance.equals(name) && this.from <= time && time <= this.to;
		}

	}

}
