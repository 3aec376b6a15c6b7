package io.gossip.testing;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

import io.gossip.internal.protocol.wire.MemberContent;
import org.jspecify.annotations.Nullable;

/**
 * Compares members, and the records that hold them, by all their fields. Their
 * {@code equals} compares only the ids of members.
 */
public final class Contents {

	/** Finds no difference only between objects with the same {@link #of contents}. */
	public static final Comparator<Object> IDENTICAL = Comparator.comparing(Contents::of);

	private Contents() {
	}

	/** Returns all fields of an object as text. */
	public static String of(@Nullable Object object) {
		if (object instanceof Record value) {
			return value.getClass().getSimpleName() + Arrays.stream(value.getClass().getRecordComponents())
				.map((component) -> of(read(value, component)))
				.toList();
		}
		if (object instanceof MemberContent content) {
			return Long.toHexString(content.digestHigh());
		}
		if (object instanceof Optional<?> optional) {
			return of(optional.orElse(null));
		}
		if (object instanceof Collection<?> collection) {
			return collection.stream().map(Contents::of).toList().toString();
		}
		return (object instanceof byte[] bytes) ? Arrays.toString(bytes) : String.valueOf(object);
	}

	private static Object read(Record value, RecordComponent component) {
		try {
			Method accessor = component.getAccessor();
			accessor.setAccessible(true);
			return accessor.invoke(value);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
