package io.gossip.config;

/**
 * Limits on memory and traffic. A counter for each limit shows what was dropped, delayed
 * or merged because of it.
 *
 * @param maxMembers maximum number of members in the table, failed and left ones
 * included; if the table is full, this node forgets failed and left members, or else
 * ignores new ones
 * @param maxRumors maximum number of membership updates that wait to be sent; if there
 * are more, this node discards one of low priority
 * @param maxTombstones maximum number of failed and left members that are remembered; if
 * there are more, this node forgets one of them early
 * @param maxMetadataSize maximum encoded size of this node's metadata in bytes, up to
 * 6,144; this node accepts up to 6,144 bytes from other members in any case
 * @param maxSuspicions maximum number of suspects for which this node runs a timer; it
 * declares further suspects failed later
 * @param maxCorrectionsPerSecond maximum number of corrections that this node sends per
 * second. A correction tells a member that this node has outdated or wrong information
 * about it, for example that it is suspect, so that the member can refute
 * @param maxQueuedEvents how many events may wait for listeners before events about the
 * same member are merged
 * @param maxBroadcastsPerSecond maximum number of broadcasts that this node starts per
 * second; further ones are refused
 * @param maxQueuedBroadcasts maximum number of broadcasts that wait to be sent to other
 * members
 * @param maxQueuedMessages maximum number of broadcasts and direct messages that wait for
 * listeners; further ones are lost
 */
public record LimitSettings(int maxMembers, int maxRumors, int maxTombstones, int maxMetadataSize, int maxSuspicions,
		int maxCorrectionsPerSecond, int maxQueuedEvents, int maxBroadcastsPerSecond, int maxQueuedBroadcasts,
		int maxQueuedMessages) {

	public static final LimitSettings DEFAULTS = new LimitSettings(20_000, 4_096, 10_000, 4_096, 4_096, 100, 10_000, 20,
			256, 1_000);

	public LimitSettings withMaxMembers(int maxMembers) {
		return new LimitSettings(maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxRumors(int maxRumors) {
		return new LimitSettings(this.maxMembers, maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxTombstones(int maxTombstones) {
		return new LimitSettings(this.maxMembers, this.maxRumors, maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxMetadataSize(int maxMetadataSize) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxSuspicions(int maxSuspicions) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxCorrectionsPerSecond(int maxCorrectionsPerSecond) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxQueuedEvents(int maxQueuedEvents) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxBroadcastsPerSecond(int maxBroadcastsPerSecond) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxQueuedBroadcasts(int maxQueuedBroadcasts) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				maxQueuedBroadcasts, this.maxQueuedMessages);
	}

	public LimitSettings withMaxQueuedMessages(int maxQueuedMessages) {
		return new LimitSettings(this.maxMembers, this.maxRumors, this.maxTombstones, this.maxMetadataSize,
				this.maxSuspicions, this.maxCorrectionsPerSecond, this.maxQueuedEvents, this.maxBroadcastsPerSecond,
				this.maxQueuedBroadcasts, maxQueuedMessages);
	}

}
