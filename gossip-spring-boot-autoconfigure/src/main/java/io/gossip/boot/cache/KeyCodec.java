package io.gossip.boot.cache;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ReflectionUtils;

/**
 * Converts the keys of one cache to bytes and back. It creates records and enums only of
 * classes that this instance has used in keys itself, so a message cannot make it run the
 * constructor of any other class. A received name never reaches a class loader, which
 * would keep it in memory. Any thread may call the methods.
 */
final class KeyCodec {

	static final int MAX_BYTES = 4096;

	private static final int MAX_DEPTH = 16;

	/** The types that are sent as text. Each one's code is its index plus 16. */
	private static final List<Scalar> SCALARS = List.of(new Scalar(String.class, (text) -> text),
			new Scalar(Long.class, Long::valueOf), new Scalar(Integer.class, Integer::valueOf),
			new Scalar(UUID.class, UUID::fromString), new Scalar(Boolean.class, Boolean::valueOf),
			new Scalar(Short.class, Short::valueOf), new Scalar(Byte.class, Byte::valueOf),
			new Scalar(Double.class, Double::valueOf), new Scalar(Float.class, Float::valueOf),
			new Scalar(BigInteger.class, BigInteger::new), new Scalar(BigDecimal.class, BigDecimal::new),
			new Scalar(Character.class, (text) -> text.charAt(0)), new Scalar(LocalDate.class, LocalDate::parse),
			new Scalar(Instant.class, Instant::parse));

	private static final int NULL = 0;

	private static final int ENUM = 1;

	private static final int RECORD = 2;

	private static final int SIMPLE_KEY = 3;

	private static final int LIST = 4;

	private static final int FIRST_SCALAR = 16;

	private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {

		@Override
		protected List<Field> computeValue(Class<?> type) {
			List<String> names = type.isRecord()
					? Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList()
					: List.of("params");
			List<Field> fields = names.stream()
				.map((name) -> Objects.requireNonNull(ReflectionUtils.findField(type, name)))
				.toList();
			fields.forEach(ReflectionUtils::makeAccessible);
			return fields;
		}

	};

	/**
	 * A record's name has those of its components, because a deployment may reorder them.
	 */
	private static final ClassValue<String> NAMES = new ClassValue<>() {

		@Override
		protected String computeValue(Class<?> type) {
			return !type.isRecord() ? type.getName()
					: Arrays.stream(type.getRecordComponents())
						.map(RecordComponent::getName)
						.collect(Collectors.joining(",", type.getName() + "(", ")"));
		}

	};

	private final Map<String, Class<?>> usedTypes = new ConcurrentHashMap<>();

	/** Records the classes of a key that may get into the cache. */
	void use(Object key) {
		// Every hit gets here, and a failed check for an interface takes as long as the
		// hit.
		if (key instanceof String || key instanceof Number) {
			return;
		}
		try {
			use(key, 0);
		}
		catch (RuntimeException | LinkageError ex) {
			// The classes stay unknown, so that an eviction of such a key clears the
			// cache.
		}
	}

	private void use(@Nullable Object part, int depth) {
		if (part instanceof Enum<?> constant) {
			register(constant.getDeclaringClass());
		}
		else if (part instanceof Record || part instanceof SimpleKey || part instanceof List) {
			if (part instanceof Record) {
				register(part.getClass());
			}
			for (Object each : partsOf(part, depth)) {
				use(each, depth + 1);
			}
		}
	}

	private void register(Class<?> type) {
		if (!this.usedTypes.containsKey(NAMES.get(type))) {
			this.usedTypes.put(NAMES.get(type), type);
		}
	}

	private static List<?> partsOf(Object whole, int depth) {
		if (depth >= MAX_DEPTH) {
			throw new IllegalArgumentException("it is nested too deeply");
		}
		if (whole instanceof List<?> list) {
			return list;
		}
		List<@Nullable Object> parts = new ArrayList<>();
		FIELDS.get(whole.getClass()).forEach((field) -> parts.add(ReflectionUtils.getField(field, whole)));
		return (whole instanceof SimpleKey) ? Arrays.asList((Object[]) Objects.requireNonNull(parts.getFirst()))
				: parts;
	}

	/**
	 * Encodes a key.
	 * @throws IllegalArgumentException with the reason, if that is not possible
	 */
	static ByteBuffer encode(Object key) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try {
			write(new DataOutputStream(bytes), key, 0);
			if (bytes.size() <= MAX_BYTES) {
				return ByteBuffer.wrap(bytes.toByteArray());
			}
		}
		catch (IOException ex) {
			// The key contains a string of more than 64 KB.
		}
		catch (InaccessibleObjectException | LinkageError ex) {
			throw new IllegalArgumentException("reflection cannot read a " + key.getClass().getName(), ex);
		}
		throw new IllegalArgumentException("it has more than " + MAX_BYTES + " bytes");
	}

	private static void write(DataOutput out, @Nullable Object part, int depth) throws IOException {
		if (part == null) {
			out.writeByte(NULL);
		}
		else if (part instanceof Enum<?> constant) {
			out.writeByte(ENUM);
			out.writeUTF(constant.getDeclaringClass().getName());
			out.writeUTF(constant.name());
		}
		else if (part instanceof Record) {
			out.writeByte(RECORD);
			out.writeUTF(NAMES.get(part.getClass()));
			writeParts(out, part, depth);
		}
		else if (part.getClass() == SimpleKey.class || part instanceof List) {
			out.writeByte((part instanceof List) ? LIST : SIMPLE_KEY);
			writeParts(out, part, depth);
		}
		else {
			out.writeByte(FIRST_SCALAR + indexOf(part.getClass()));
			out.writeUTF(part.toString());
		}
	}

	private static void writeParts(DataOutput out, Object whole, int depth) throws IOException {
		List<?> parts = partsOf(whole, depth);
		out.writeShort(parts.size());
		for (Object part : parts) {
			write(out, part, depth + 1);
		}
	}

	private static int indexOf(Class<?> type) {
		for (int i = 0; i < SCALARS.size(); i++) {
			if (SCALARS.get(i).type == type) {
				return i;
			}
		}
		throw new IllegalArgumentException("the type " + type.getTypeName() + " is not supported");
	}

	/**
	 * Decodes a key.
	 * @throws IllegalArgumentException if the key means nothing here, because this
	 * instance has not used its class, or another version of the application has changed
	 * it
	 */
	Object decode(ByteBuffer key) {
		byte[] bytes = new byte[key.remaining()];
		key.duplicate().get(bytes);
		try {
			return Objects.requireNonNull(read(new DataInputStream(new ByteArrayInputStream(bytes)), 0));
		}
		catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError ex) {
			throw new IllegalArgumentException(ex.toString(), ex);
		}
	}

	private @Nullable Object read(DataInput in, int depth) throws IOException, ReflectiveOperationException {
		int code = in.readByte();
		return switch (code) {
			case NULL -> null;
			case ENUM -> constantOf(usedType(in.readUTF()), in.readUTF());
			case RECORD -> recordOf(usedType(in.readUTF()), readParts(in, depth));
			case SIMPLE_KEY -> new SimpleKey(readParts(in, depth).toArray());
			case LIST -> readParts(in, depth);
			default -> SCALARS.get(code - FIRST_SCALAR).parser.apply(in.readUTF());
		};
	}

	private List<@Nullable Object> readParts(DataInput in, int depth) throws IOException, ReflectiveOperationException {
		if (depth >= MAX_DEPTH) {
			throw new IOException("nested too deeply");
		}
		List<@Nullable Object> parts = new ArrayList<>();
		for (int left = in.readUnsignedShort(); left > 0; left--) {
			parts.add(read(in, depth + 1));
		}
		return parts;
	}

	private Class<?> usedType(String name) throws IOException {
		Class<?> type = this.usedTypes.get(name);
		if (type == null) {
			// The key may still be in the cache, if a deployment has renamed its class.
			throw new IOException("this instance has not used its class");
		}
		return type;
	}

	private static Object constantOf(Class<?> type, String name) {
		return Arrays.stream(type.getEnumConstants())
			.filter((constant) -> ((Enum<?>) constant).name().equals(name))
			.findAny()
			.orElseThrow();
	}

	private static Object recordOf(Class<?> type, List<@Nullable Object> parts) throws ReflectiveOperationException {
		Class<?>[] types = FIELDS.get(type).stream().map(Field::getType).toArray(Class<?>[]::new);
		return ReflectionUtils.accessibleConstructor(type, types).newInstance(parts.toArray());
	}

	private record Scalar(Class<?> type, Function<String, Object> parser) {
	}

}
