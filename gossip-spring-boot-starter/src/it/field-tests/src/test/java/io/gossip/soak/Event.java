package io.gossip.soak;

import java.util.List;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the history. Times are milliseconds since the epoch, on the clock that all
 * processes share. Whatever a freeze can interrupt has both a start and an end.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
sealed interface Event {

	/** Returns when the event happened or began. */
	long time();

	/** An instance is ready, and its load begins. */
	record Ready(long time, String instance) implements Event {
	}

	/** An instance is about to be stopped or killed. */
	record Down(long time, String instance) implements Event {
	}

	/** All instances have started for the first time. */
	record Formed(long time) implements Event {
	}

	/** A rolling deployment of a service begins. */
	record Deployment(long time, String service) implements Event {
	}

	/** The key rotation begins. */
	record Rotation(long time) implements Event {
	}

	/**
	 * A fault, from which the cluster has recovered.
	 *
	 * @param victims the killed or frozen instance, or one side of the partition
	 * @param repaired when the process was gone or resumed, or the network was back
	 * @param end when all running instances agreed on the membership again
	 */
	record Fault(long time, Kind kind, Set<String> victims, long repaired, long end) implements Event {

		/** Returns whether a period overlaps the fault or the bound that follows it. */
		boolean isNear(long from, long to) {
			return to >= this.time && from <= this.end + History.BOUND_MILLIS;
		}

		/** Returns whether the fault keeps two instances from talking to each other. */
		boolean separates(String one, String other) {
			boolean isPartition = this.kind == Kind.PARTITION || this.kind == Kind.BRIEF_PARTITION;
			return isPartition ? this.victims.contains(one) != this.victims.contains(other)
					: this.victims.contains(one) || this.victims.contains(other);
		}

		enum Kind {

			KILL, FREEZE,

			/** A partition that lasts until each side has declared the other failed. */
			PARTITION,

			/** A partition that ends before that, or in the middle of it. */
			BRIEF_PARTITION

		}

	}

	/**
	 * An instance has accepted requests without answering them. Unlike a {@link Fault},
	 * this excuses nothing but lost calls to it, and the warning about those.
	 *
	 * @param repaired when it began to answer again
	 * @param end when it had answered a new call of every caller
	 */
	record Hang(long time, String victim, long repaired, long end) implements Event {

		boolean overlaps(long from, long to) {
			return to >= this.time && from <= this.end;
		}

		boolean affects(Call call) {
			return this.victim.equals(call.target()) && overlaps(call.time(), call.end());
		}

	}

	/**
	 * A call to the other service.
	 *
	 * @param target the instance that the load balancer chose, if it found any
	 * @param error why the call was lost, if it was
	 */
	record Call(long time, long end, String instance, @Nullable String target,
			@Nullable String error) implements Event {
	}

	/** An instance has committed a new version of a price of its service. */
	record PriceWritten(long time, String instance, int item, int version) implements Event {
	}

	/**
	 * An instance has read all prices of its service through its cache.
	 *
	 * @param versions by item
	 * @param loads how many of them came from the database
	 */
	record PricesRead(long time, long end, String instance, List<Integer> versions, int loads) implements Event {
	}

	/** An instance is about to set a flag to the value {@code time}. */
	record FlagWriting(long time, String instance, int flag) implements Event {
	}

	/** An instance has set a flag to the value {@code time}. */
	record FlagWritten(long time, long end, String instance, int flag) implements Event {
	}

	/**
	 * An instance has read all flags through their records.
	 *
	 * @param values by flag, with 0 for the default
	 */
	record FlagsRead(long time, long end, String instance, List<Long> values) implements Event {
	}

	/** An instance has published a message, whose payload is {@code time}. */
	record Published(long time, long end, String instance) implements Event {
	}

	record Received(long time, String instance, String sender, long payload) implements Event {
	}

	/**
	 * An instance has been told that messages may be missing.
	 *
	 * @param sender whose messages, or null for anybody's
	 */
	record Missed(long time, String instance, @Nullable String sender) implements Event {
	}

	/** A run of a cron job has finished. The name of the job includes its service. */
	record JobRun(long time, long end, String instance, String job, long scheduled) implements Event {
	}

	/** A run of the job with a fixed delay has finished. */
	record DelayedRun(long time, long end, String instance) implements Event {
	}

	/** A response of the health indicator. */
	record Health(long time, long end, String instance, String status, int alive, int suspected, String viewHash,
			List<String> warnings, String key, List<String> pendingMembers) implements Event {
	}

	/** An error of any logger, or a warning of the library. */
	record Logged(long time, String instance, boolean error, String message) implements Event {
	}

	/** What the long-lived instance uses after a full garbage collection. */
	record Resources(long time, long heapKiB, long threads, long descriptors) implements Event {
	}

}
