package io.gossip.internal.counters;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntSupplier;

import io.gossip.diagnostics.Diagnostics;

/**
 * The counters of one node, which status, metrics and the simulator read. Unless noted,
 * only the node thread counts, without allocating, and any thread may read.
 */
public final class Counters {

	private final AtomicLongArray counts = new AtomicLongArray(Counter.values().length);

	private final AtomicLongArray drops = new AtomicLongArray(DropReason.values().length);

	private final AtomicLongArray packetsSent = new AtomicLongArray(TrafficClass.values().length);

	private final AtomicLongArray bytesSent = new AtomicLongArray(TrafficClass.values().length);

	private final AtomicLongArray probes = new AtomicLongArray(ProbeOutcome.values().length);

	private final AtomicLongArray updates = new AtomicLongArray(UpdateSource.values().length);

	private final Map<String, JobCounts> jobs = new ConcurrentSkipListMap<>();

	private final Map<String, IntSupplier> topicQueues = new ConcurrentSkipListMap<>();

	private volatile Listener[] listeners = {};

	/** Returns the counters of the node to which the diagnostics belong. */
	public static Counters of(Diagnostics diagnostics) {
		return ((Owner) diagnostics).counters();
	}

	public void count(Counter counter) {
		add(this.counts, counter, 1);
	}

	public void count(Counter counter, int times) {
		add(this.counts, counter, times);
	}

	public long get(Counter counter) {
		return this.counts.get(counter.ordinal());
	}

	/** Counts an input that was dropped, or work that was skipped, on any thread. */
	public void countDrop(DropReason reason) {
		countDrops(reason, 1);
	}

	public void countDrops(DropReason reason, long count) {
		if (this.drops.getAndAdd(reason.ordinal(), count) == 0) {
			for (Listener listener : this.listeners) {
				listener.onFirstDrop(reason);
			}
		}
	}

	public long drops(DropReason reason) {
		return this.drops.get(reason.ordinal());
	}

	/** Counts a datagram or frame, with the bytes of its payload. */
	public void countSent(TrafficClass trafficClass, int bytes) {
		add(this.packetsSent, trafficClass, 1);
		add(this.bytesSent, trafficClass, bytes);
	}

	public long packetsSent(TrafficClass trafficClass) {
		return this.packetsSent.get(trafficClass.ordinal());
	}

	public long bytesSent(TrafficClass trafficClass) {
		return this.bytesSent.get(trafficClass.ordinal());
	}

	/** Counts a datagram or frame, with the bytes of its payload. */
	public void countReceived(int bytes) {
		count(Counter.PACKETS_RECEIVED);
		add(this.counts, Counter.BYTES_RECEIVED, bytes);
	}

	/** Counts a probe that has ended after the given time. */
	public void countProbe(ProbeOutcome outcome, long nanos) {
		add(this.probes, outcome, 1);
		for (Listener listener : this.listeners) {
			listener.onProbe(outcome, nanos);
		}
	}

	public long probes(ProbeOutcome outcome) {
		return this.probes.get(outcome.ordinal());
	}

	/**
	 * Counts a membership update that is new to this node.
	 * @param ageNanos the time since the update was made, or since this node started if
	 * that is shorter
	 */
	public void countUpdate(UpdateSource source, long ageNanos) {
		add(this.updates, source, 1);
		for (Listener listener : this.listeners) {
			listener.onUpdate(source, ageNanos);
		}
	}

	public long updates(UpdateSource source) {
		return this.updates.get(source.ordinal());
	}

	/** Records a pause of this process, such as a long garbage collection. */
	public void recordStall(long nanos) {
		for (Listener listener : this.listeners) {
			listener.onStall(nanos);
		}
	}

	/** Adds the length of a topic's queue. Any thread may call this method. */
	public void addTopic(String name, IntSupplier queued) {
		if (this.topicQueues.putIfAbsent(name, queued) == null) {
			for (Listener listener : this.listeners) {
				listener.onNewTopic(name, queued);
			}
		}
	}

	public Map<String, IntSupplier> topicQueues() {
		return Collections.unmodifiableMap(this.topicQueues);
	}

	/** Adds the counters of a job. Any thread may call this method. */
	public void addJob(String name) {
		if (this.jobs.putIfAbsent(name, new JobCounts(new AtomicLong(), new AtomicLong())) == null) {
			for (Listener listener : this.listeners) {
				listener.onNewJob(name);
			}
		}
	}

	/** Removes the counters of a job. Any thread may call this method. */
	public void removeJob(String name) {
		if (this.jobs.remove(name) != null) {
			for (Listener listener : this.listeners) {
				listener.onJobRemoved(name);
			}
		}
	}

	/** Returns the counters of the jobs that this node declares, or has recently. */
	public Map<String, JobCounts> jobs() {
		return Collections.unmodifiableMap(this.jobs);
	}

	public void countJobRun(String name, long latenessNanos) {
		Optional.ofNullable(this.jobs.get(name)).ifPresent((counts) -> counts.runs.incrementAndGet());
		for (Listener listener : this.listeners) {
			listener.onJobRun(name, latenessNanos);
		}
	}

	public void countJobFailure(String name) {
		Optional.ofNullable(this.jobs.get(name)).ifPresent((counts) -> counts.failures.incrementAndGet());
	}

	/** Adds a listener for good. Any thread may call this method. */
	public synchronized void addListener(Listener listener) {
		Listener[] more = Arrays.copyOf(this.listeners, this.listeners.length + 1);
		more[more.length - 1] = listener;
		this.listeners = more;
	}

	/** There is one writer, so no atomic update is needed. */
	private static void add(AtomicLongArray table, Enum<?> entry, long amount) {
		table.setRelease(entry.ordinal(), table.getPlain(entry.ordinal()) + amount);
	}

	/**
	 * Receives the single durations, which a histogram needs and a counter cannot hold.
	 * It runs on the node thread, so it must neither block nor throw.
	 */
	public interface Listener {

		default void onProbe(ProbeOutcome outcome, long nanos) {
		}

		default void onUpdate(UpdateSource source, long ageNanos) {
		}

		default void onStall(long nanos) {
		}

		/** Called on the thread that creates the topic. */
		default void onNewTopic(String name, IntSupplier queued) {
		}

		/** Called on the thread that declares the job. */
		default void onNewJob(String name) {
		}

		default void onJobRemoved(String name) {
		}

		default void onJobRun(String name, long latenessNanos) {
		}

		/**
		 * Lets a reader ignore the many drop reasons that never occur. It is called on
		 * the thread that counts the drop.
		 */
		default void onFirstDrop(DropReason reason) {
		}

	}

	/** The internal side of a node's {@link Diagnostics}. */
	public interface Owner {

		Counters counters();

	}

	/**
	 * The counters of one scheduled job.
	 *
	 * @param runs the runs that this node has begun
	 * @param failures the runs that have failed or been abandoned here
	 */
	public record JobCounts(AtomicLong runs, AtomicLong failures) {

	}

}
