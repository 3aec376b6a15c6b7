package io.gossip.internal.protocol.gauges;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

import io.gossip.internal.protocol.membership.MembershipTable;
import org.jspecify.annotations.Nullable;

/**
 * The last readings of each member, by its slot in the member table. The rows of other
 * members form a list with the latest arrival first, and for each gauge the table knows
 * the rows with the highest readings.
 */
final class GaugeTable {

	/** The number of highest readings of a gauge that travel with priority. */
	private static final int HIGHEST = 10;

	/** The number of gauges whose highest readings are tracked. */
	private static final int MAX_RANKINGS = 1024;

	/** An older reading has no priority, so that a past peak makes room. */
	private static final long RANKED_NANOS = Duration.ofSeconds(30).toNanos();

	private final MembershipTable members;

	private final long retentionNanos;

	/** The start and the end of the list. */
	private final Row head = new Row(MembershipTable.NO_SLOT);

	private final NavigableMap<Integer, Ranking> rankings = new TreeMap<>();

	private @Nullable Row[] rows = new Row[0];

	private int lastRanked;

	GaugeTable(MembershipTable members, long retentionNanos) {
		this.members = members;
		this.retentionNanos = retentionNanos;
	}

	/** Returns the readings of a member, or null if they are unknown or too old. */
	@Nullable Row find(long nowNanos, int slot) {
		Row row = (slot < this.rows.length) ? this.rows[slot] : null;
		return (row != null && isValid(nowNanos, row)) ? row : null;
	}

	private boolean isValid(long nowNanos, Row row) {
		return nowNanos - row.madeNanos < this.retentionNanos && this.members.isLive(row.slot)
				&& row.member == this.members.id(row.slot);
	}

	/** Returns the row after the given one, or the first for null, or null at the end. */
	@Nullable Row next(long nowNanos, @Nullable Row previous) {
		Row row = ((previous != null) ? previous : this.head).next;
		while (row != this.head && !isValid(nowNanos, row)) {
			Row outdated = row;
			row = row.next;
			outdated.unlink();
			outdated.gauges = new int[0];
			this.rows[outdated.slot] = null;
		}
		return (row != this.head) ? row : null;
	}

	/**
	 * Begins to replace the readings of a member. The caller then sets their codes.
	 * @param after the row that the new one follows in the list, or null to put it first
	 */
	Row replace(int slot, long madeNanos, int[] gauges, @Nullable Row after) {
		if (slot >= this.rows.length) {
			this.rows = Arrays.copyOf(this.rows, Math.max(16, slot + slot / 2));
		}
		Row row = this.rows[slot];
		if (row == null) {
			row = new Row(slot);
			this.rows[slot] = row;
		}
		row.member = this.members.id(slot);
		row.madeNanos = madeNanos;
		row.gauges = gauges;
		row.codes = (row.codes.length == gauges.length) ? row.codes : new short[gauges.length];
		if (row != after && slot != MembershipTable.SELF) {
			row.unlink();
			row.linkAfter((after != null) ? after : this.head);
		}
		return row;
	}

	/** Returns the highest readings of a gauge, or null if too many gauges have some. */
	@Nullable Ranking ranking(int gauge) {
		return (this.rankings.size() < MAX_RANKINGS) ? this.rankings.computeIfAbsent(gauge, Ranking::new)
				: this.rankings.get(gauge);
	}

	/** Returns the highest readings of each gauge in turn, or null if there are none. */
	@Nullable Ranking nextRanking(long nowNanos) {
		while (!this.rankings.isEmpty()) {
			Map.Entry<Integer, Ranking> higher = this.rankings.higherEntry(this.lastRanked);
			Ranking ranking = ((higher != null) ? higher : this.rankings.firstEntry()).getValue();
			this.lastRanked = ranking.gauge;
			ranking.rows.removeIf((row) -> ranking.codeOf(nowNanos, row) == GaugeScale.NONE);
			ranking.threshold = GaugeScale.NONE;
			if (!ranking.rows.isEmpty()) {
				return ranking;
			}
			this.rankings.remove(ranking.gauge);
		}
		return null;
	}

	int rankings() {
		return this.rankings.size();
	}

	/** The readings of one member. */
	static final class Row {

		final int slot;

		long member;

		long madeNanos;

		/** The numbers of the gauges. Rows share this array, so it never changes. */
		int[] gauges = {};

		short[] codes = {};

		/** The number of the last packet into which this row was written. */
		int packet;

		private Row previous = this;

		private Row next = this;

		private Row(int slot) {
			this.slot = slot;
		}

		short code(int gauge) {
			for (int i = 0; i < this.gauges.length; i++) {
				if (this.gauges[i] == gauge) {
					return this.codes[i];
				}
			}
			return GaugeScale.NONE;
		}

		private void unlink() {
			this.previous.next = this.next;
			this.next.previous = this.previous;
		}

		private void linkAfter(Row other) {
			this.previous = other;
			this.next = other.next;
			other.next.previous = this;
			other.next = this;
		}

	}

	/** The rows with the highest recent readings of one gauge, in no order. */
	final class Ranking {

		final List<Row> rows = new ArrayList<>();

		private final int gauge;

		/**
		 * A code that the lowest of the rows reaches, to dismiss most readings quickly.
		 */
		private short threshold = GaugeScale.NONE;

		private Ranking(int gauge) {
			this.gauge = gauge;
		}

		void offer(long nowNanos, Row row, short code) {
			if (code <= this.threshold || nowNanos - row.madeNanos >= RANKED_NANOS || this.rows.contains(row)) {
				return;
			}
			this.rows.add(row);
			if (this.rows.size() > HIGHEST) {
				Row lowest = Collections.min(this.rows, Comparator.comparingInt((each) -> codeOf(nowNanos, each)));
				this.rows.remove(lowest);
				this.threshold = codeOf(nowNanos, lowest);
			}
		}

		private short codeOf(long nowNanos, Row row) {
			return (isValid(nowNanos, row) && nowNanos - row.madeNanos < RANKED_NANOS) ? row.code(this.gauge)
					: GaugeScale.NONE;
		}

	}

}
