package io.gossip.internal.state;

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
 */
record ValueExchange(ValueStore store, Scheduler scheduler, Warnings warnings) {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.values");

	/** Saves some entries. If there are none, it only reads, which creates nothing. */
	Result run(List<byte[]> own) {
		try {
			return new Result(own.isEmpty() ? read() : update(own), null);
		}
		catch (IOException | RuntimeException ex) {
			// The JDK's subclasses have only the name of the file as their message.
			return new Result(List.of(),
					(ex.getClass() == IOException.class) ? String.valueOf(ex.getMessage()) : ex.toString());
		}
	}

	private List<byte[]> read() throws IOException {
		ValueStore.Saved saved = this.store.read();
		if (saved.entries().isEmpty()) {
			return List.of();
		}
		ValueMerge merge = merge(List.of(), saved.entries());
		LOGGER.info("Restored {} cluster value{} from {}, saved at {}", merge.values(),
				(merge.values() == 1) ? "" : "s", this.store, saved.time().truncatedTo(ChronoUnit.SECONDS));
		return merge.news();
	}

	private List<byte[]> update(List<byte[]> own) throws IOException {
		List<byte[]> news = new ArrayList<>();
		this.store.update((stored) -> {
			ValueMerge merge = merge(own, stored);
			news.addAll(merge.news());
			return new ValueStore.Merged(merge.entries(), merge.forgotten());
		});
		return news;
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

	/**
	 * The outcome of an exchange.
	 *
	 * @param news the entries that only the store had
	 * @param problem why it has failed, or null
	 */
	record Result(List<byte[]> news, @Nullable String problem) {
	}

}
