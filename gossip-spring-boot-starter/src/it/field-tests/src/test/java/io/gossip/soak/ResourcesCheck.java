package io.gossip.soak;

import java.util.List;
import java.util.function.ToLongFunction;

import io.gossip.soak.Event.Resources;

/**
 * Compares the medians of the second and the last quarter of the long-lived instance's
 * time before the rotation. The first quarter is its warm-up, and the time of a hang is
 * left out, because each waiting call holds a connection.
 */
final class ResourcesCheck extends Check {

	ResourcesCheck(History history) {
		super("Heap, threads and file descriptors level off", history);
	}

	@Override
	String inspect() {
		long rotation = this.history.all(Event.Rotation.class).get(0).time();
		List<Resources> samples = this.history.all(Resources.class)
			.stream()
			.filter((sample) -> sample.time() < rotation)
			.filter((sample) -> this.history.hangs()
				.stream()
				.noneMatch((hang) -> hang.overlaps(sample.time(), sample.time())))
			.toList();
		if (samples.size() < 4) {
			violation("There are too few measurements", samples);
			return "nothing";
		}
		return "from the second to the last quarter: " + compare(samples, "KiB of heap", Resources::heapKiB, 2048)
				+ ", " + compare(samples, "threads", Resources::threads, 6) + ", "
				+ compare(samples, "file descriptors", Resources::descriptors, 10);
	}

	private String compare(List<Resources> samples, String unit, ToLongFunction<Resources> figure, long tolerance) {
		int quarter = samples.size() / 4;
		long early = median(samples.subList(quarter, 2 * quarter), figure);
		long late = median(samples.subList(samples.size() - quarter, samples.size()), figure);
		String change = format("%,d to %,d %s", early, late, unit);
		if (late > early + tolerance) {
			violation("The instance keeps growing", change);
		}
		return change;
	}

	private static long median(List<Resources> samples, ToLongFunction<Resources> figure) {
		return samples.stream().mapToLong(figure).sorted().toArray()[samples.size() / 2];
	}

}
