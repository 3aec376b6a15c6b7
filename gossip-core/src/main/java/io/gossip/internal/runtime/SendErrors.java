package io.gossip.internal.runtime;

import java.util.concurrent.CompletableFuture;

import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Setting;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.values.Values;
import org.jspecify.annotations.Nullable;

/** The exceptions with which a node rejects or loses a message or a write. */
public final class SendErrors {

	/** Waiting would not help a bean's constructor, because it holds up the start. */
	static final String START_FIRST = "Make this call while the node runs: with Spring Boot, in an"
			+ " ApplicationRunner rather than in a constructor";

	private SendErrors() {
	}

	/**
	 * Returns the exception for a request that the node has rejected.
	 * @param action what the caller wanted, such as "publish on topic 'prices'"
	 * @param phase the phase of the node
	 */
	static RuntimeException rejected(String action, DropReason reason, NodePhase phase, GossipConfig config) {
		String cannot = "Cannot " + action + ": ";
		return switch (reason) {
			case NOT_READY -> notJoined(action, phase);
			case UNKNOWN_MEMBER -> new GossipException(cannot + "the receiver is not a member in this node's view");
			case SILENT_ADDRESS -> new GossipException(cannot + "the receiver has never answered at its address");
			case MESSAGE_RATE_LIMIT -> rateLimit(cannot, config);
			case VALUES_LIMIT -> new GossipException.LimitReached("cluster values", cannot
					+ "all values together would exceed 64 KB. Remove some, or keep larger content in a database");
			default -> new GossipException(cannot + reason.label());
		};
	}

	private static GossipException rateLimit(String cannot, GossipConfig config) {
		Setting<Integer> setting = AdvancedSettings.MAX_BROADCASTS_PER_SECOND;
		int rate = config.get(setting);
		return new GossipException.LimitReached(setting.name(),
				cannot + "this node has reached " + setting + ", which allows " + rate
						+ " changes per second after a burst of " + Values.BURST_SECONDS * rate
						+ ". Slow down, or raise the limit");
	}

	/** Returns the exception for a request that needs a member of a cluster. */
	static IllegalStateException notJoined(String action, NodePhase phase) {
		return new IllegalStateException("Cannot " + action + ": " + switch (phase) {
			case JOINING -> "the node has not joined the cluster yet. Wait with GossipNode.awaitJoined";
			// A node that is being halted rejects requests before its phase changes.
			case STOPPED, JOINED -> "the node is not running. " + START_FIRST;
			case LEAVING, LEFT -> "the node has left the cluster";
			default -> "the node is in phase " + phase;
		});
	}

	/** Fails a direct message that the node had accepted, if there is one. */
	public static void lose(@Nullable CompletableFuture<Void> written, String why) {
		if (written != null) {
			written.completeExceptionally(new GossipException("The message was not delivered: " + why));
		}
	}

}
