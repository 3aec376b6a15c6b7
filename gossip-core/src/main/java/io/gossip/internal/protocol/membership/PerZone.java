package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Holds one object for each zone. An object is created when it is first needed.
 *
 * @param <T> the type of the objects
 */
public final class PerZone<T> {

	private final Supplier<T> creator;

	private final List<T> objects = new ArrayList<>();

	public PerZone(Supplier<T> creator) {
		this.creator = creator;
	}

	/**
	 * Returns the object of a zone.
	 * @param zone the number of the zone, see {@link ZoneIndex}
	 */
	public T of(int zone) {
		while (this.objects.size() <= zone) {
			this.objects.add(this.creator.get());
		}
		return this.objects.get(zone);
	}

	/** Replaces the object of a zone whose number is released. */
	public void forget(int zone) {
		if (zone < this.objects.size()) {
			this.objects.set(zone, this.creator.get());
		}
	}

}
