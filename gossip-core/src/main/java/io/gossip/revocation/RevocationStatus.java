package io.gossip.revocation;

import java.time.Duration;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import io.gossip.config.WhenUnconfirmed;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a node's revocation state, for health checks and metrics.
 */
public final class RevocationStatus {

	private final RevocationList list;

	private final boolean confirmed;

	private final @Nullable Duration age;

	private final boolean refusing;

	private final List<String> lost;

	private final long reads;

	private final long failedReads;

	private final @Nullable String failure;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	@SuppressWarnings("checkstyle:ParameterNumber")
	public RevocationStatus(RevocationList list, boolean confirmed, @Nullable Duration age, boolean refusing,
			List<String> lost, long reads, long failedReads, @Nullable String failure) {
		this.list = list;
		this.confirmed = confirmed;
		this.age = age;
		this.refusing = refusing;
		this.lost = lost;
		this.reads = reads;
		this.failedReads = failedReads;
		this.failure = failure;
	}

	/** Returns the revocation list that the node enforces. */
	@JsonProperty
	public RevocationList list() {
		return this.list;
	}

	/** Returns whether the node has read the list within {@code max-age}. */
	@JsonProperty
	public boolean confirmed() {
		return this.confirmed;
	}

	/**
	 * Returns the time since the last successful read began, or null if there was none.
	 */
	@JsonProperty
	public @Nullable Duration age() {
		return this.age;
	}

	/**
	 * Returns whether the node must refuse requests, either because it is revoked or
	 * because the list is unconfirmed and the policy is {@link WhenUnconfirmed#REFUSE}.
	 */
	@JsonProperty
	public boolean refusing() {
		return this.refusing;
	}

	/**
	 * Returns the names of revoked nodes whose entries the store has lost, reported until
	 * they are revoked again or this node restarts.
	 */
	@JsonProperty
	public List<String> lost() {
		return this.lost;
	}

	/** Returns the number of reads since the {@link Revocations} object was created. */
	@JsonProperty
	public long reads() {
		return this.reads;
	}

	/** Returns how many of those reads failed. */
	@JsonProperty
	public long failedReads() {
		return this.failedReads;
	}

	/** Returns why the last read failed, or null if it succeeded. */
	@JsonProperty
	public @Nullable String failure() {
		return this.failure;
	}

	@Override
	public String toString() {
		return "RevocationStatus[list=" + this.list + ", confirmed=" + this.confirmed + ", age=" + this.age
				+ ", refusing=" + this.refusing + ", lost=" + this.lost + ", reads=" + this.reads + ", failedReads="
				+ this.failedReads + ", failure=" + this.failure + "]";
	}

}
