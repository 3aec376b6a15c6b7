package io.gossip.internal.protocol.wire;

/**
 * The protocol versions that a node can read and write.
 *
 * @param lowest the lowest version, 1 or more
 * @param highest the highest version
 */
public record VersionRange(int lowest, int highest) {

	/** The versions of this build. */
	public static final VersionRange CURRENT = new VersionRange(WireLimits.MIN_PROTOCOL_VERSION,
			WireLimits.PROTOCOL_VERSION);

	public boolean contains(int version) {
		return this.lowest <= version && version <= this.highest;
	}

	public boolean overlaps(VersionRange other) {
		return this.lowest <= other.highest && other.lowest <= this.highest;
	}

	/** Returns the version of this range that is closest to another one. */
	public int closestTo(int version) {
		return Math.min(Math.max(version, this.lowest), this.highest);
	}

	@Override
	public String toString() {
		return (this.lowest == this.highest) ? "version " + this.lowest
				: "versions " + this.lowest + " to " + this.highest;
	}

}
