package io.gossip.boot.autoconfigure;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import io.gossip.NodePhase;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeStart;
import io.gossip.spi.NodeStart.UnreadTable;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.Environment;

/**
 * Fails the start of a deployed instance that cannot do its work without the table of
 * values. It decides when all beans exist, so that migrations have run, and before the
 * web server and message listeners start. {@link ValuesBeforeTraffic} repeats the check,
 * because a runner may be the first to use a flag or a job.
 */
final class ColdStartCheck implements SmartLifecycle {

	private static final String GRANT = "Let its database user work with the table: GRANT SELECT, INSERT, UPDATE,"
			+ " DELETE ON gossip_values TO that user.";

	private static final String OPT_OUT = " If you prefer the defaults to an outage, set"
			+ " gossip.values.start-with-defaults=true.";

	private final GossipNode node;

	private final NodeStart start;

	private final NodeStarter starter;

	private final boolean startsWithDefaults;

	private final Environment environment;

	private final AtomicBoolean hasRetriedLate = new AtomicBoolean();

	private volatile boolean hasStarted;

	private volatile @Nullable MissingRequirementException failure;

	ColdStartCheck(GossipNode node, NodeStarter starter, GossipProperties properties, Environment environment) {
		this.node = node;
		this.start = node.services().start();
		this.starter = starter;
		this.startsWithDefaults = properties.values().startWithDefaults();
		this.environment = environment;
	}

	@Override
	public int getPhase() {
		return GossipLifecycle.LEAVE_PHASE + 2;
	}

	@Override
	public void start() {
		MissingRequirementException caught = this.failure;
		if (caught != null) {
			// A bean has caught it when it wrote a value.
			throw caught;
		}
		this.hasStarted = true;
		// Only the running node can tell whether another instance stands in.
		if (isChecked() && (this.node.phase() != NodePhase.STOPPED || !this.start.isValueTableReadable())) {
			this.starter.startOnDemand();
			check();
		}
		failIfOutdated();
		this.starter.earlyReads.close(this.starter.expectsValues() ? null : this::beforeLateRead);
	}

	/**
	 * Fails the read of a runner, a lazy bean or a request, of whose flags the start knew
	 * nothing. Only the first of them waits for the table.
	 */
	private void beforeLateRead() {
		if (this.start.unreadTable() != null && isChecked() && lacksFlags() && !this.hasRetriedLate.getAndSet(true)) {
			this.start.retryValueTable();
		}
		UnreadTable table = this.start.unreadTable();
		if (table != null && isChecked() && lacksFlags()) {
			throw describeLack(table);
		}
		if (table == null && this.hasRetriedLate.get()) {
			// The bound records get the values a moment after the node.
			this.start.awaitValueTable();
		}
	}

	private void failIfOutdated() {
		if (isChecked() && this.starter.earlyReads.isOutdated()) {
			throw fail(new MissingRequirementException(
					"A bean has read a feature flag while the table gossip_values could not be read, and has got"
							+ " the default. The flag's value has arrived since, so that bean could undo"
							+ " a kill switch.",
					"Start the instance again, and read flags when you need them instead of in a constructor."
							+ OPT_OUT));
		}
	}

	/**
	 * Decides early if a bean writes a value, which would otherwise beat the saved one,
	 * and count as a value that has arrived. A migration may yet add a missing grant, so
	 * that matters only for a default that replaces what the bean could not read.
	 */
	void beforeWrite(String key) {
		UnreadTable table = this.start.unreadTable();
		if (this.hasStarted) {
			return;
		}
		if (table != null && lacksFlags() && (!table.isDenied() || this.starter.earlyReads.hasGotDefault(key))) {
			check();
		}
		failIfOutdated();
	}

	/** Like {@link #beforeWrite}, for a write that cannot wait for the table. */
	CompletionStage<Void> writeAsync(String key, Supplier<CompletionStage<Void>> write) {
		boolean isBlind = !this.hasStarted && this.starter.earlyReads.hasGotDefault(key) && isChecked()
				&& ((this.start.unreadTable() != null && lacksFlags()) || this.starter.earlyReads.isOutdated());
		return isBlind
				? CompletableFuture.failedStage(new IllegalStateException("The value '" + key
						+ "' was not changed, because"
						+ " it was read while the table gossip_values could not be, and the saved value would be lost"))
				: write.get();
	}

	/** Throws if flags would have their defaults, or jobs would wait for ever. */
	void check() {
		UnreadTable table = this.start.unreadTable();
		if (table == null || !(lacksFlags() || isDeniedForJobs(table)) || !Deployment.isCertain(this.environment)) {
			return;
		}
		this.start.awaitValues();
		this.start.retryValueTable();
		table = this.start.unreadTable();
		if (table != null && isDeniedForJobs(table)) {
			throw fail(new MissingRequirementException(
					"This instance has scheduled jobs, but may not read the table gossip_values: " + table.problem()
							+ ". It would never run them, because it cannot tell which are paused.",
					GRANT));
		}
		if (table != null && lacksFlags()) {
			throw fail(describeLack(table));
		}
	}

	private static MissingRequirementException describeLack(UnreadTable table) {
		return new MissingRequirementException(
				"This instance uses feature flags, but cannot read the table gossip_values: " + table.problem()
						+ ". No other instance has sent their values, and the defaults could undo a kill switch.",
				(table.isDenied() ? GRANT : "Check the database and the credentials.") + OPT_OUT);
	}

	private boolean isChecked() {
		return needsFlags() && Deployment.isCertain(this.environment);
	}

	private boolean needsFlags() {
		return this.starter.expectsValues() && !this.startsWithDefaults;
	}

	private boolean lacksFlags() {
		return needsFlags() && !this.starter.earlyReads.hasValues();
	}

	private boolean isDeniedForJobs(UnreadTable table) {
		return table.isDenied() && StrayInstanceCheck.hasJobs(this.node);
	}

	private MissingRequirementException fail(MissingRequirementException refusal) {
		this.starter.endStart();
		this.node.halt();
		this.failure = refusal;
		return refusal;
	}

	/** Stays true, because a context that is started again keeps its values. */
	@Override
	public boolean isRunning() {
		return this.hasStarted;
	}

	@Override
	public void stop() {
	}

}
