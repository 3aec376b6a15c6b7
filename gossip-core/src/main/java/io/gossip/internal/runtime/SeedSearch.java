package io.gossip.internal.runtime;

import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.config.SeedProvider;
import io.gossip.internal.protocol.FoundSeeds;
import io.gossip.internal.seeds.FixedSeeds;
import io.gossip.internal.seeds.KnownSeeds;
import io.gossip.internal.seeds.SeedLookups;
import io.gossip.internal.seeds.SeedResolver;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the engine of one running node with the addresses of its seeds. Only the node
 * thread calls the methods, unless noted.
 */
final class SeedSearch {

	private final Scheduler scheduler;

	private final EngineDriver driver;

	private final MetadataPublisher metadata;

	private final Consumer<KnownSeeds> onLookup;

	private final Runnable onProgress;

	private final boolean hasFixedSeeds;

	/** Null if the node has no seeds. */
	private final @Nullable SeedLookups lookups;

	private volatile Stage stage = Stage.FIRST_LOOKUP;

	private KnownSeeds seeds = KnownSeeds.NONE;

	/**
	 * Creates a search that has not begun.
	 * @param onLookup gets the seeds after each lookup, before the engine does
	 * @param onProgress runs when the engine has new seeds, or waits for no further ones
	 */
	SeedSearch(NodeComponents node, Transport.Endpoint endpoint, EngineDriver driver, MetadataPublisher metadata,
			Consumer<KnownSeeds> onLookup, Runnable onProgress) {
		this.scheduler = node.scheduler();
		this.driver = driver;
		this.metadata = metadata;
		this.onLookup = onLookup;
		this.onProgress = onProgress;
		this.hasFixedSeeds = node.seeds() instanceof FixedSeeds;
		this.lookups = (node.seeds() != null) ? lookupsOf(node.seeds(), endpoint) : null;
	}

	private SeedLookups lookupsOf(SeedProvider provider, Transport.Endpoint endpoint) {
		return new SeedLookups(this.scheduler,
				(executor, onAnswer) -> SeedResolver.ofHost(provider, endpoint::addresses, executor, onAnswer),
				(found) -> {
					if (!found.routes().isEmpty()) {
						endpoint.routeTo(found.routes());
					}
					this.scheduler.execute(() -> onFound(found));
				});
	}

	void begin() {
		if (this.lookups == null) {
			join(FoundSeeds.none());
		}
		else {
			this.lookups.search();
			this.scheduler.schedule(SeedLookups.TIMEOUT_NANOS, this::stopWaitingForNames);
		}
	}

	void repeat() {
		if (this.lookups != null) {
			this.lookups.search();
		}
	}

	private void onFound(SeedResolver.Seeds found) {
		if (this.driver.isOpen() && this.stage != Stage.ENDED) {
			this.seeds = this.seeds.withLookup(found);
			this.onLookup.accept(this.seeds);
			join(new FoundSeeds(found.addresses(), found.bySeed(), found.mayBeFirst(), !found.problems().isEmpty()));
			this.onProgress.run();
		}
	}

	private void stopWaitingForNames() {
		if (this.stage == Stage.FIRST_LOOKUP) {
			// The provider blocks, but members may already be trying to reach this node.
			join(FoundSeeds.unresolved());
		}
		if (this.stage == Stage.AWAITING_NAMES) {
			this.stage = Stage.IN_BACKGROUND;
			this.onProgress.run();
		}
	}

	private void join(FoundSeeds found) {
		this.driver.input((engine, nowNanos) -> engine.onSeeds(nowNanos, found));
		if (this.stage == Stage.FIRST_LOOKUP) {
			this.stage = Stage.AWAITING_NAMES;
			this.driver.replayEarlyFrames();
			this.metadata.publish();
		}
	}

	KnownSeeds seeds() {
		return this.seeds;
	}

	/** Notes that a seed has led back to this node. */
	void onOwnSeed(Address seed) {
		this.seeds = this.seeds.withOwn(seed);
	}

	boolean hasFixedSeeds() {
		return this.hasFixedSeeds;
	}

	/** Returns whether a slow name still prolongs the first attempt to join. */
	boolean awaitsNames() {
		return this.stage == Stage.AWAITING_NAMES && this.seeds.awaitsDns();
	}

	/** Stops looking for seeds. Any thread may call this method. */
	void end() {
		this.stage = Stage.ENDED;
		if (this.lookups != null) {
			this.lookups.end();
		}
	}

	/** The stages of the search, in order. */
	private enum Stage {

		/** The engine has not started, because it has no addresses yet. */
		FIRST_LOOKUP,

		/** The engine has started, and a slow name still prolongs its first attempt. */
		AWAITING_NAMES,

		/** The lookups go on, but nobody waits for them. */
		IN_BACKGROUND,

		/** The node has left or stopped. */
		ENDED

	}

}
