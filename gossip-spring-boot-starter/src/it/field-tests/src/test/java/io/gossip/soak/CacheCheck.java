package io.gossip.soak;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import io.gossip.soak.Event.PriceWritten;
import io.gossip.soak.Event.PricesRead;

/**
 * No instance may read a price after the deadline of its next version. Because a cache
 * that keeps nothing would pass that, it may also be cleared only around a fault in its
 * service.
 */
final class CacheCheck extends Check {

	/** The changes of each item, by version. */
	private final Map<Item, NavigableMap<Integer, PriceWritten>> writes = new HashMap<>();

	private final Delays staleness = new Delays();

	CacheCheck(History history) {
		super("No cache entry stays stale beyond its bound, and no deployment clears a cache", history);
	}

	@Override
	String inspect() {
		List<PriceWritten> changes = this.history.all(PriceWritten.class);
		for (PriceWritten write : changes) {
			writesOf(write.instance(), write.item()).put(write.version(), write);
		}
		List<PricesRead> reads = this.history.all(PricesRead.class);
		reads.forEach(this::inspectVersions);
		this.history.uptimes().forEach((uptime) -> inspectLoads(uptime, reads));
		long count = reads.stream().mapToLong((read) -> read.versions().size()).sum();
		long loads = reads.stream().mapToLong(PricesRead::loads).sum();
		return format("%,d changes and %,d reads, %.1f %% from the cache; stale for %s", changes.size(), count,
				100.0 * (count - loads) / count, this.staleness);
	}

	private NavigableMap<Integer, PriceWritten> writesOf(String instance, int item) {
		return this.writes.computeIfAbsent(new Item(History.serviceOf(instance), item), (key) -> new TreeMap<>());
	}

	private void inspectVersions(PricesRead read) {
		for (int item = 0; item < read.versions().size(); item++) {
			// A version is missing if its writer was killed before it could record it.
			Map.Entry<Integer, PriceWritten> later = writesOf(read.instance(), item)
				.higherEntry(read.versions().get(item));
			if (later != null && later.getValue().time() < read.time()) {
				PriceWritten next = later.getValue();
				long deadline = this.history.deadline(next.time(), next.instance(), read.instance());
				this.staleness.add(next.time(), deadline, read.time());
				if (read.time() > deadline) {
					violation(read.instance() + " read a stale price at " + read.time(), next);
				}
			}
		}
	}

	/**
	 * The first read of a process fills its cache. A later one shows whether the cache
	 * has been cleared at any time since the previous one.
	 */
	private void inspectLoads(History.Uptime uptime, List<PricesRead> reads) {
		List<PricesRead> own = reads.stream().filter((read) -> uptime.contains(read.instance(), read.time())).toList();
		for (int i = 1; i < own.size(); i++) {
			PricesRead read = own.get(i);
			if (read.loads() >= read.versions().size() / 2.0 && !this.history.isNearFault(own.get(i - 1).time(),
					read.end(), this.history.splitsServiceOf(read.instance()))) {
				violation("A cache was cleared without a fault", read);
			}
		}
	}

	private record Item(String service, int number) {
	}

}
