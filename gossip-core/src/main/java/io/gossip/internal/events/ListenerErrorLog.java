package io.gossip.internal.events;

import java.lang.reflect.UndeclaredThrowableException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the exceptions that listeners throw, with their stack traces. The logger has the
 * name of the listener's class, so that people look for the error there. If a listener
 * throws the same type of exception again and again, one exception per minute is logged.
 * The log line then counts those that were left out.
 */
final class ListenerErrorLog {

	private static final long MIN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final int MAX_PLACES = 64;

	/**
	 * The prefixes of classes that may stand between the event queue and the listener in
	 * a stack trace: reflection, proxies and Spring.
	 */
	private static final List<String> INFRASTRUCTURE = List.of("java.", "javax.", "jdk.", "sun.",
			"org.springframework.", "io.gossip.internal.", "io.gossip.GossipCluster.",
			"io.gossip.revocation.Revocations.", "io.gossip.revocation.Announcements.",
			"io.gossip.boot.lifecycle.Readiness.");

	/** The classes that call the code of the application. */
	private static final List<String> CALLERS = List.of(Callbacks.class.getName(),
			"org.springframework.context.event.SimpleApplicationEventMulticaster");

	private final LongSupplier clockNanos;

	private final AtomicLong count = new AtomicLong();

	/**
	 * When each exception was last logged, by listener method and type of exception. If
	 * there are too many entries, the one that was used least recently is removed.
	 */
	private final Map<String, Place> places = new LinkedHashMap<>(16, 0.75f, true) {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Place> eldest) {
			return size() > MAX_PLACES;
		}

	};

	ListenerErrorLog(LongSupplier clockNanos) {
		this.clockNanos = clockNanos;
	}

	long count() {
		return this.count.get();
	}

	/**
	 * Logs an exception, unless the listener's last one of the same type was logged less
	 * than a minute ago.
	 * @param event the event or message that the listener received
	 * @param thrown the exception
	 */
	void log(Object event, Throwable thrown) {
		// Spring wraps checked exceptions, and the wrapper does not show who threw them.
		Throwable error = (thrown instanceof UndeclaredThrowableException && thrown.getCause() != null)
				? thrown.getCause() : thrown;
		this.count.incrementAndGet();
		StackTraceElement method = methodOf(error);
		String type = (method != null) ? method.getClassName() : Callbacks.class.getName();
		String name = (method != null) ? type + "." + method.getMethodName() : "of the application";
		long unlogged = admit(name + " " + error.getClass().getName());
		if (unlogged < 0) {
			return;
		}
		String more = (unlogged > 0) ? " This happened " + unlogged + " more times since it was last logged." : "";
		Logger logger = LoggerFactory.getLogger(type);
		logger.error(
				"The gossip callback " + name + " failed on " + event + ". Other listeners are not affected." + more,
				error);
	}

	/** Returns how many errors of a place were not logged, or -1 to skip this one too. */
	private synchronized long admit(String key) {
		Place place = this.places.computeIfAbsent(key, (any) -> new Place());
		long nowNanos = this.clockNanos.getAsLong();
		if (place.isLogged && nowNanos - place.loggedNanos < MIN_INTERVAL_NANOS) {
			place.unlogged++;
			return -1;
		}
		long unlogged = place.unlogged;
		place.isLogged = true;
		place.loggedNanos = nowNanos;
		place.unlogged = 0;
		return unlogged;
	}

	/**
	 * Returns the application's method that the library called, or null if the stack
	 * trace shows none.
	 */
	private static @Nullable StackTraceElement methodOf(Throwable error) {
		StackTraceElement method = null;
		for (StackTraceElement frame : error.getStackTrace()) {
			String type = frame.getClassName() + ".";
			if (CALLERS.contains(frame.getClassName())) {
				return method;
			}
			if (!type.contains("$$") && INFRASTRUCTURE.stream().noneMatch(type::startsWith)) {
				method = frame;
			}
		}
		return null;
	}

	/**
	 * When an exception of one method and type was last logged, and how many were not
	 * logged since.
	 */
	private static final class Place {

		private boolean isLogged;

		private long loggedNanos;

		private long unlogged;

	}

}
