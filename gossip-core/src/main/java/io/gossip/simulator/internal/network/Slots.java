package io.gossip.simulator.internal.network;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Gives numbers to objects, so that a simulated event can name an object by its number.
 * The number of a removed object is used again.
 *
 * @param <T> the type of the objects
 */
public final class Slots<T> {

	private final List<@Nullable T> objects = new ArrayList<>();

	/** The free numbers. The one that became free last is used first. */
	private final ArrayDeque<Integer> free = new ArrayDeque<>();

	/** Adds an object and returns its number. */
	public int add(T object) {
		if (this.free.isEmpty()) {
			this.objects.add(object);
			return this.objects.size() - 1;
		}
		int slot = this.free.pop();
		this.objects.set(slot, object);
		return slot;
	}

	/** Returns the object with a number. */
	public T get(int slot) {
		T object = this.objects.get(slot);
		if (object == null) {
			throw new IllegalStateException("slot " + slot + " is free");
		}
		return object;
	}

	/** Removes the object with a number and returns it. */
	public T take(int slot) {
		T object = get(slot);
		this.objects.set(slot, null);
		this.free.push(slot);
		return object;
	}

	/** Returns the number of objects. */
	public int size() {
		return this.objects.size() - this.free.size();
	}

}
