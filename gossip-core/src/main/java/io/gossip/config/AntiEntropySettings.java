package io.gossip.config;

import java.time.Duration;

/**
 * Settings of anti-entropy: how nodes compare their tables and repair differences.
 *
 * @param interval time between two comparisons of this node's member table with that of a
 * random member. The node shortens each wait at random by up to a quarter, so that nodes
 * do not all compare at once. Zero switches these comparisons off
 * @param divergenceDelay how long the view hashes of peers must differ from that of this
 * node before this node compares its table with that of a peer at once. Nodes with equal
 * view hashes know the same members. If rumors are switched off, a quarter of this time
 * is enough
 * @param mode whether a comparison that this node starts sends records to the peer, to
 * this node, or both
 * @param maxTrafficPerSecond maximum bytes of comparisons and repairs sent per second,
 * 1,024 or more; while many members start at once, up to seven times as much
 */
public record AntiEntropySettings(Duration interval, Duration divergenceDelay, AntiEntropyMode mode,
		int maxTrafficPerSecond) {

	public static final AntiEntropySettings DEFAULTS = new AntiEntropySettings(Duration.ofSeconds(30),
			Duration.ofMillis(1750), AntiEntropyMode.PUSH_PULL, 8 * 1024);

	public AntiEntropySettings withInterval(Duration interval) {
		return new AntiEntropySettings(interval, this.divergenceDelay, this.mode, this.maxTrafficPerSecond);
	}

	public AntiEntropySettings withDivergenceDelay(Duration divergenceDelay) {
		return new AntiEntropySettings(this.interval, divergenceDelay, this.mode, this.maxTrafficPerSecond);
	}

	public AntiEntropySettings withMode(AntiEntropyMode mode) {
		return new AntiEntropySettings(this.interval, this.divergenceDelay, mode, this.maxTrafficPerSecond);
	}

	public AntiEntropySettings withMaxTrafficPerSecond(int maxTrafficPerSecond) {
		return new AntiEntropySettings(this.interval, this.divergenceDelay, this.mode, maxTrafficPerSecond);
	}

}
