package io.gossip.internal.feature.values;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

import io.gossip.internal.protocol.values.ValueMerge;
import io.gossip.internal.protocol.values.Values;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import io.gossip.spi.ValueStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The blocking part of saving values: it merges a node's entries with those of a store.
 * One thread at a time uses it.
 */
final class ValueExchange {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.values");

	final ValueStore store;

	final Scheduler scheduler;

	private final Warnings warnings;

	private boolean isRead;

	ValueExchange(ValueStore store, Scheduler scheduler, Warnings warnings) {
		this.store = store;
		this.scheduler = scheduler;
		this.warnings = warnings;
	}

	/**
	 * Saves some entries. If there are none, it only reads, which creates nothing.
	 * @param isRequired whether to update the store even so, which shows that it exists
	 */
	Result run(List<byte[]> own, boolean isRequired) {
		Result result = new Result();
		boolean isUpdate = isRequired || !own.isEmpty();
		try {
			// A store that refuses the update can still give its values.
			if (!this.isRead || !isUpdate) {
				read(result);
			}
			if (isUpdate) {
				update(own, result);
			}
		}
		catch (Throwable ex) {
			result.isRefused = ex instanceof ValueStore.Refusal;
			// The JDK's subclasses have only the name of the file as their message.
			result.problem = (result.isRefused || ex.getClass() == IOException.class) ? String.valueOf(ex.getMessage())
					: ex.toString();
		}
		result.isRead = this.isRead;
		return result;
	}

	private void read(Result result) throws IOException {
		ValueStore.Saved saved = this.store.read();
		ValueMerge merge = merge(List.of(), saved.entries());
		result.news.addAll(merge.news());
		if (!this.isRead && !saved.entries().stream().allMatch(Values::isRun)) {
			LOGGER.info("Restored {} cluster value{} from {}, saved at {}", merge.values(),
					(merge.values() == 1) ? "" : "s", this.store, saved.time().truncatedTo(ChronoUnit.SECONDS));
		}
		this.isRead = true;
	}

	private void update(List<byte[]> own, Result result) throws IOException {
		this.store.update((stored) -> {
			ValueMerge merge = merge(own, stored);
			result.news.addAll(merge.news());
			result.wasIncomplete = merge.isStoreBehind();
			return new ValueStore.Merged(merge.entries(), merge.forgotten());
		});
	}

	private ValueMerge merge(List<byte[]> own, List<byte[]> stored) {
		List<byte[]> valid = stored.stream().filter(Values::isRestorable).toList();
		if (valid.size() < stored.size()) {
			this.warnings.raise(Warning.STATE_UNUSABLE, this.store.toString(),
					"This node ignores " + (stored.size() - valid.size()) + " of the entries in " + this.store
							+ ", because they are invalid. Delete those that were written by hand,"
							+ " and set their values through the library.");
		}
		return ValueMerge.of(own, valid, this.scheduler.now());
	}

	/** What an exchange has found out, even if it has then failed. */
	static final class Result {

		/** The entries that only the store had. */
		final List<byte[]> news = new ArrayList<>();

		/** Why it has failed, or null. */
		@Nullable String problem;

		/** Whether the problem is a {@link ValueStore.Refusal}. */
		boolean isRefused;

		/** Whether this or an earlier exchange has read the store. */
		boolean isRead;

		/** Whether the store lacked some of the node's entries. */
		boolean wasIncomplete;

	}

}
