package io.gossip.internal.protocol.values;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The merge of a node's entries with those of a store, by the same rule as between
 * members. The entries have the form of {@link Values#export()}.
 *
 * @param entries the winning entry of each key
 * @param forgotten the stored keys that are not among these, because their tombstones had
 * to make room or their timestamps are implausible
 * @param news the winning entries that only the store had
 * @param values how many of the entries are neither tombstones nor the last runs of jobs
 * @param isStoreBehind whether the store lacks one of the entries
 */
public record ValueMerge(SortedMap<String, byte[]> entries, SortedSet<String> forgotten, List<byte[]> news, int values,
		boolean isStoreBehind) {

	/** Merges two lists of {@linkplain Values#isRestorable valid} entries. */
	public static ValueMerge of(List<byte[]> own, List<byte[]> stored, Instant now) {
		ValueTable table = new ValueTable();
		own.forEach((bytes) -> table.put(ValueEntry.fromBytes(0, now, bytes)));
		SortedSet<String> forgotten = new TreeSet<>();
		SortedSet<String> newKeys = new TreeSet<>();
		SortedSet<String> equalKeys = new TreeSet<>();
		for (byte[] bytes : stored) {
			ValueEntry entry = ValueEntry.fromBytes(0, now, bytes);
			forgotten.add(entry.key);
			if (table.isNews(entry) && !entry.isTooFarAhead(now)) {
				table.put(entry);
				newKeys.add(entry.key);
			}
			else if (entry.equals(table.find(entry.key))) {
				equalKeys.add(entry.key);
			}
		}
		table.trim(Values.MAX_MERGED_BYTES, now);
		SortedMap<String, byte[]> entries = new TreeMap<>();
		List<byte[]> news = new ArrayList<>();
		int values = 0;
		for (ValueEntry entry : table.entries()) {
			byte[] bytes = entry.toBytes();
			entries.put(entry.key, bytes);
			forgotten.remove(entry.key);
			if (newKeys.contains(entry.key)) {
				news.add(bytes);
			}
			values += (entry.isRemoved() || entry.isRun()) ? 0 : 1;
		}
		return new ValueMerge(entries, forgotten, news, values,
				entries.keySet().stream().anyMatch((key) -> !newKeys.contains(key) && !equalKeys.contains(key)));
	}

}
