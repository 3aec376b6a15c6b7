package io.gossip.boot.loadbalancer;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.gossip.Member;
import io.gossip.boot.discovery.MemberInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Measures how quickly and how reliably the instances of all services answer the calls of
 * this application, and how many calls to each are open. While an instance gets no calls,
 * its latency moves towards the median of its service, and its failures fade. After ten
 * seconds both are forgotten, so that a slow or failing instance is tried again. If the
 * instance itself reports that it is slower than others, its latency stays above the
 * median accordingly.
 */
final class CallLatencies {

	/**
	 * The time without calls after which the measured latency of an instance is
	 * forgotten.
	 */
	static final long FADE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * The time after which a call no longer counts as open. If a {@code WebClient} call
	 * is cancelled, Spring Cloud does not report its end.
	 */
	static final long MAX_OPEN_NANOS = TimeUnit.SECONDS.toNanos(60);

	/** The weight of each call in the success rate of an instance. */
	private static final double OUTCOME = 0.25;

	/**
	 * The cost of an instance is divided by this power of its success rate. An instance
	 * that fails at once has no open calls, whereas the others may have hundreds, which
	 * the rate must outweigh.
	 */
	private static final int SUCCESS_EXPONENT = 6;

	/** The latency that is assumed while no latency of a service is known. */
	private static final double UNKNOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/**
	 * The weight of a new latency in the average if it is higher than the average. This
	 * weight is large, so that calls soon avoid an instance that has become slow.
	 */
	private static final double UPWARD = 0.5;

	/**
	 * The weight of a new latency in the average if it is lower than the average. This
	 * weight is small, so that one quick answer does not hide that an instance is slow.
	 */
	private static final double DOWNWARD = 0.1;

	/**
	 * The maximum number of open calls. Beyond it, the oldest no longer count as open.
	 */
	private static final int MAX_OPEN = 100_000;

	/** The maximum number of instances whose latencies are remembered. */
	private static final int MAX_INSTANCES = 10_000;

	private final LongSupplier nanoTime;

	private final SharedLatencies shared;

	/** The open calls, the oldest first. */
	private final Map<Call, OpenCall> openCalls = new LinkedHashMap<>();

	/**
	 * The latencies by the key of the instance. The entry that was used last is at the
	 * end. If the map is full, it removes the first entry.
	 */
	private final Map<Object, Latency> latencies = new LinkedHashMap<>(16, 0.75f, true) {

		private static final long serialVersionUID = 1L;

		@Override
		protected boolean removeEldestEntry(Map.Entry<Object, Latency> eldest) {
			return size() > MAX_INSTANCES;
		}

	};

	/**
	 * A call, which equals only itself. Spring Cloud's requests cannot be map keys,
	 * because two requests with the same content are equal.
	 */
	private static final class Call {

		private final Object request;

		private Call(Object request) {
			this.request = request;
		}

		@Override
		@SuppressWarnings("ReferenceEquality")
		public boolean equals(@Nullable Object other) {
			return other instanceof Call call && call.request == this.request;
		}

		@Override
		public int hashCode() {
			return System.identityHashCode(this.request);
		}

	}

	private record OpenCall(Latency latency, long startNanos) {
	}

	/** The average latency of one instance, and the number of its open calls. */
	private static final class Latency {

		private int open;

		/** The average latency, or 0 if there was no call yet. */
		private double nanos;

		/** The recent share of failed calls, 0 to 1. */
		private double failures;

		private long updatedNanos;

		private void add(double sampleNanos) {
			double share = (sampleNanos > this.nanos) ? UPWARD : DOWNWARD;
			this.nanos = (this.nanos > 0) ? this.nanos + share * (sampleNanos - this.nanos) : sampleNanos;
		}

		/**
		 * Returns a latency between the average of this instance and the usual latency of
		 * its service. The longer the instance has had no calls, the closer the result is
		 * to the usual latency.
		 */
		private double faded(double usualNanos, long nowNanos) {
			return usualNanos + ((this.nanos > 0) ? remembered(nowNanos) : 0) * (this.nanos - usualNanos);
		}

		private double remembered(long nowNanos) {
			return Math.max(0, 1 - (nowNanos - this.updatedNanos) / (double) FADE_NANOS);
		}

		private double cost(double latencyNanos, long nowNanos) {
			return latencyNanos * (this.open + 1)
					/ Math.pow(1 - this.failures * remembered(nowNanos), SUCCESS_EXPONENT);
		}

	}

	CallLatencies(LongSupplier nanoTime) {
		this(nanoTime, SharedLatencies.NONE);
	}

	CallLatencies(LongSupplier nanoTime, SharedLatencies shared) {
		this.nanoTime = nanoTime;
		this.shared = shared;
	}

	/**
	 * Records that a call starts.
	 * @param request the request, which is compared by identity
	 * @param instance the instance that is called
	 */
	synchronized void onStart(Object request, ServiceInstance instance) {
		long nowNanos = this.nanoTime.getAsLong();
		Latency latency = latency(instance);
		if (this.openCalls.putIfAbsent(new Call(request), new OpenCall(latency, nowNanos)) == null) {
			latency.open++;
		}
		expire(nowNanos);
	}

	/**
	 * Records that a call has ended.
	 * @param request the request that {@link #onStart} has received
	 * @param isFailed whether the instance did not answer, or answered with a server
	 * error or 429
	 */
	synchronized void onEnd(Object request, boolean isFailed) {
		OpenCall call = this.openCalls.remove(new Call(request));
		if (call != null) {
			long nowNanos = this.nanoTime.getAsLong();
			long nanos = nowNanos - call.startNanos;
			call.latency.open--;
			call.latency.failures += OUTCOME * ((isFailed ? 1 : 0) - call.latency.failures);
			// A failure may show that an instance is slow, but never that it is quick.
			if (!isFailed || (call.latency.nanos > 0 && nanos > call.latency.nanos)) {
				call.latency.add((double) nanos);
			}
			call.latency.updatedNanos = nowNanos;
		}
	}

	/** Removes the calls that do not count as open any more. */
	private void expire(long nowNanos) {
		Iterator<OpenCall> oldest = this.openCalls.values().iterator();
		while (oldest.hasNext()) {
			OpenCall call = oldest.next();
			if (nowNanos - call.startNanos < MAX_OPEN_NANOS && this.openCalls.size() <= MAX_OPEN) {
				return;
			}
			call.latency.open--;
			oldest.remove();
		}
	}

	/** Returns the number of open calls to an instance. */
	synchronized int open(ServiceInstance instance) {
		expire(this.nanoTime.getAsLong());
		return latency(instance).open;
	}

	/**
	 * Returns the median of the known latencies of a service, in nanoseconds. If half of
	 * the instances are slow, the result is the latency of a quick one.
	 * @param instances the instances of the service
	 */
	synchronized double medianNanos(List<ServiceInstance> instances) {
		double[] known = instances.stream()
			.mapToDouble((instance) -> latency(instance).nanos)
			.filter((nanos) -> nanos > 0)
			.toArray();
		Arrays.sort(known);
		return (known.length > 0) ? known[(known.length - 1) / 2] : UNKNOWN_NANOS;
	}

	/**
	 * Chooses the instance that will probably answer sooner and without an error. The new
	 * call may have to wait for the open calls of an instance, so each of them adds one
	 * latency.
	 * @param medianNanos the median latency of the service
	 */
	synchronized ServiceInstance quicker(ServiceInstance one, ServiceInstance other, double medianNanos) {
		long nowNanos = this.nanoTime.getAsLong();
		expire(nowNanos);
		Latency first = latency(one);
		Latency second = latency(other);
		double firstNanos = first.faded(medianNanos * this.shared.slowness(one), nowNanos);
		double secondNanos = second.faded(medianNanos * this.shared.slowness(other), nowNanos);
		boolean isFirst = first.cost(firstNanos, nowNanos) <= second.cost(secondNanos, nowNanos);
		Latency chosen = isFirst ? first : second;
		// Store the result, so that the next latency is averaged with it and not with the
		// old average. Otherwise, an instance that was slow once would need many calls to
		// count as quick again.
		chosen.nanos = isFirst ? firstNanos : secondNanos;
		chosen.failures *= chosen.remembered(nowNanos);
		chosen.updatedNanos = nowNanos;
		return isFirst ? one : other;
	}

	/**
	 * Forgets the latency and the open calls of a member after a freeze or an ejection,
	 * which would otherwise keep calls away from it for another ten seconds.
	 */
	synchronized void forget(Member member) {
		this.latencies.remove(keyOf(member));
	}

	private static Object keyOf(Member member) {
		return List.of(member.id(), member.startId());
	}

	private Latency latency(ServiceInstance instance) {
		Member member = MemberInstance.memberOf(instance);
		Object key = (member != null) ? keyOf(member) : List.of(instance.getHost(), instance.getPort());
		return this.latencies.computeIfAbsent(key, (absent) -> new Latency());
	}

}
