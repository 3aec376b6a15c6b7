package io.gossip.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/** Measures the heap of this process. */
public final class Heap {

	private Heap() {
	}

	/**
	 * Returns the size of all objects that are in use. The current usage would include
	 * the allocation buffers that threads have taken since the collection, and the serial
	 * collector leaves some garbage in place in three of four collections.
	 */
	public static long liveBytes() {
		long bytes = Long.MAX_VALUE;
		for (int i = 0; i < 4; i++) {
			System.gc();
			bytes = Math.min(bytes,
					ManagementFactory.getMemoryPoolMXBeans()
						.stream()
						.filter((pool) -> pool.getType() == MemoryType.HEAP)
						.mapToLong((pool) -> pool.getCollectionUsage().getUsed())
						.sum());
		}
		return bytes;
	}

}
