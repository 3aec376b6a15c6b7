package io.gossip.soak;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.gossip.soak.Event.PriceWritten;
import io.gossip.soak.Event.PricesRead;

/**
 * No instance may read a price after the deadline of its next version. Because a cache
 * that keeps nothing would pass that, it may also be cleared only around a fault.
 */
final class CacheCheck extends Check {

	private final Map<Version, PriceWritten> writes = new HashMap<>();

	private final Delays staleness = new Delays();

	CacheCheck(History history) {
		super("No cache entry stays stale beyond its bound, and no deployment clears a cache", history);
	}

	@Override
	String inspect() {
		for (PriceWritten write : this.history.all(PriceWritten.class)) {
			this.writes.put(new Version(History.serviceOf(write.instance()), write.item(), write.version()), write);
		}
		List<PricesRead> reads = this.history.all(PricesRead.class);
		requireSome(this.writes.size(), "change of a price");
		requireSome(reads.size(), "read of the prices");
		reads.forEach(this::inspectVersions);
		this.history.uptimes().forEach((uptime) -> inspectLoads(uptime, reads));
		long count = reads.stream().mapToLong((read) -> read.versions().size()).sum();
		long loads = reads.stream().mapToLong(PricesRead::loads).sum();
		return format("%,d changes and %,d reads, %.1f %% from the cache; stale for %s", this.writes.size(), count,
				100.0 * (count - loads) / count, this.staleness);
	}

	private void inspectVersions(PricesRead read) {
		String service = History.serviceOf(read.instance());
		for (int item = 0; item < read.versions().size(); item++) {
			PriceWritten next = this.writes.get(new Version(service, item, read.versions().get(item) + 1));
			if (next != null && next.time() < read.time()) {
				long deadline = this.history.deadline(next.time(), next.instance(), read.instance());
				this.staleness.add(next.time(), deadline, read.time());
				if (read.time() > deadline) {
					violation(read.instance() + " read a stale price at " + read.time(), next);
				}
			}
		}
	}

	/** The first read of a process fills its cache. */
	private void inspectLoads(History.Uptime uptime, List<PricesRead> reads) {
		reads.stream()
			.filter((read) -> uptime.contains(read.instance(), read.time()))
			.skip(1)
			.filter((read) -> read.loads() >= read.versions().size() / 2.0)
			.filter((read) -> !this.history.isNearFault(read.time(), read.end(), (fault) -> true))
			.forEach((read) -> violation("A cache was cleared without a fault", read));
	}

	private record Version(String service, int item, int number) {
	}

}
