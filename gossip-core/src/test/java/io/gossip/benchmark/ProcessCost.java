package io.gossip.benchmark;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.management.UnixOperatingSystemMXBean;

/**
 * The resources that this process has used until a moment.
 *
 * @param atNanos the moment
 * @param cpuNanos the processor time
 * @param bytesByThread the heap bytes that each running thread has allocated
 */
record ProcessCost(long atNanos, long cpuNanos, Map<Long, Long> bytesByThread) {

	private static final OperatingSystemMXBean SYSTEM = (OperatingSystemMXBean) ManagementFactory
		.getOperatingSystemMXBean();

	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	static ProcessCost now() {
		long[] ids = THREADS.getAllThreadIds();
		long[] bytes = THREADS.getThreadAllocatedBytes(ids);
		Map<Long, Long> allocated = new HashMap<>();
		for (int i = 0; i < ids.length; i++) {
			if (bytes[i] >= 0) {
				allocated.put(ids[i], bytes[i]);
			}
		}
		return new ProcessCost(System.nanoTime(), SYSTEM.getProcessCpuTime(), allocated);
	}

	static long fileDescriptors() {
		return ((UnixOperatingSystemMXBean) SYSTEM).getOpenFileDescriptorCount();
	}

	/** The allocation of a thread that has ended in the meantime is left out. */
	ProcessCost minus(ProcessCost before) {
		Map<Long, Long> allocated = new HashMap<>(this.bytesByThread);
		allocated.replaceAll((id, bytes) -> bytes - before.bytesByThread.getOrDefault(id, 0L));
		return new ProcessCost(this.atNanos - before.atNanos, this.cpuNanos - before.cpuNanos, allocated);
	}

	long allocatedBytes() {
		return this.bytesByThread.values().stream().mapToLong(Long::longValue).sum();
	}

	double seconds() {
		return this.atNanos / 1e9;
	}

}
