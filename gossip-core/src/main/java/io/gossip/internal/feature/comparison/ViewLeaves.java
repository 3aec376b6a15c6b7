package io.gossip.internal.feature.comparison;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.DataStreams;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * Compares the views of two nodes with little data. By their identities, both nodes
 * divide the members into the same 256 groups, the leaves. One node sends a hash for each
 * leaf. The other answers with its members in the leaves whose hashes differ. Unlike the
 * view hash, these hashes include suspicions.
 */
final class ViewLeaves {

	private static final int LEAVES = 256;

	/** The length in bytes of the hashes of all leaves. */
	static final int HASHES_BYTES = LEAVES * Integer.BYTES;

	/** The maximum number of differences that a comparison describes. */
	private static final int MAX_DIFFERENCES = 100;

	private ViewLeaves() {
	}

	private static int leafOf(long id) {
		return (int) ViewHash.mix(id) & (LEAVES - 1);
	}

	/** Writes one hash for each leaf (group of members) of a view. */
	static void putHashes(ClusterView view, ByteBuffer to) {
		Arrays.stream(hashesOf(view)).forEach(to::putInt);
	}

	private static int[] hashesOf(ClusterView view) {
		int[] hashes = new int[LEAVES];
		for (MemberStatus status : view.all().stream().filter((each) -> each.state().isLive()).toList()) {
			long id = status.member().id().value();
			hashes[leafOf(id)] ^= ViewHash
				.fold(ViewHash.mix(ViewHash.part(status.member()) + status.state().ordinal()));
		}
		return hashes;
	}

	/**
	 * Returns the encoded members of all leaves (groups of members) whose hashes differ
	 * from those of the peer.
	 * @param maxBytes the maximum length of the result in bytes. Leaves that do not fit
	 * are left out.
	 */
	static byte[] differing(ClusterView view, ByteBuffer hashes, int maxBytes) {
		int[] own = hashesOf(view);
		Map<Integer, List<MemberStatus>> leaves = new TreeMap<>();
		for (int leaf = 0; leaf < LEAVES; leaf++) {
			if (own[leaf] != hashes.getInt()) {
				leaves.put(leaf, new ArrayList<>());
			}
		}
		for (MemberStatus status : view.all()) {
			List<MemberStatus> leaf = leaves.get(leafOf(status.member().id().value()));
			if (leaf != null) {
				leaf.add(status);
			}
		}
		ByteArrayOutputStream answer = new ByteArrayOutputStream();
		answer.write(1);
		boolean fitsAll = true;
		for (Map.Entry<Integer, List<MemberStatus>> leaf : leaves.entrySet()) {
			byte[] encoded = encode(leaf.getKey(), leaf.getValue());
			boolean fits = answer.size() + encoded.length <= maxBytes;
			answer.write(encoded, 0, fits ? encoded.length : 0);
			fitsAll &= fits;
		}
		byte[] bytes = answer.toByteArray();
		bytes[0] = (byte) (fitsAll ? 1 : 0);
		return bytes;
	}

	private static byte[] encode(int leaf, List<MemberStatus> members) {
		return DataStreams.toBytes((out) -> {
			out.writeByte(leaf);
			out.writeInt(members.size());
			for (MemberStatus status : members) {
				out.writeLong(status.member().id().value());
				out.writeByte(status.state().ordinal());
				out.writeInt(status.member().startId());
				out.writeInt(status.member().contentVersion());
				out.writeUTF(status.member().name());
			}
		});
	}

	/**
	 * Describes the differences between the view of this node and the answer of a peer.
	 * @param peer the name of the peer
	 * @throws IOException if the answer is malformed
	 */
	static ViewComparison compare(ClusterView view, String peer, ByteBuffer answer) throws IOException {
		Map<Long, Entry> here = new HashMap<>();
		view.all().forEach((status) -> here.put(status.member().id().value(), Entry.of(status)));
		Map<Long, Entry> there = new HashMap<>();
		boolean[] isCompared = new boolean[LEAVES];
		byte[] bytes = new byte[answer.remaining()];
		answer.get(bytes);
		DataInputStream in = DataStreams.reader(bytes);
		boolean isComplete = in.readBoolean();
		while (in.available() > 0) {
			isCompared[in.readUnsignedByte()] = true;
			for (int left = in.readInt(); left > 0; left--) {
				there.put(in.readLong(), Entry.read(in));
			}
		}
		Map<Long, Entry> all = new HashMap<>(there);
		all.putAll(here);
		List<String> differences = all.entrySet()
			.stream()
			.filter((entry) -> isCompared[leafOf(entry.getKey())])
			.sorted(Comparator.comparing((entry) -> entry.getValue().name))
			.flatMap((entry) -> Stream.ofNullable(describe(here.get(entry.getKey()), there.get(entry.getKey()), peer)))
			.toList();
		boolean isShort = differences.size() <= MAX_DIFFERENCES;
		return new ViewComparison(List.copyOf(isShort ? differences : differences.subList(0, MAX_DIFFERENCES)),
				isComplete && isShort);
	}

	private static @Nullable String describe(@Nullable Entry here, @Nullable Entry there, String peer) {
		Entry known = (here != null) ? here : there;
		if (known == null || (!isLive(here) && !isLive(there))) {
			// Ignore a member that is live on neither node. Nodes may forget failed
			// members at different times.
			return null;
		}
		if (here == null || there == null || here.state != there.state) {
			return known.name + " is " + word(here) + " here, and " + word(there) + " at " + peer;
		}
		if (here.startId != there.startId) {
			return known.name + " has restarted, and only one of this node and " + peer + " knows it";
		}
		return (here.contentVersion == there.contentVersion) ? null : "The metadata of " + known.name + " has version "
				+ here.contentVersion + " here, and version " + there.contentVersion + " at " + peer;
	}

	private static boolean isLive(@Nullable Entry entry) {
		return entry != null && entry.state.isLive();
	}

	private static String word(@Nullable Entry entry) {
		if (entry == null) {
			return "unknown";
		}
		return (entry.state == MemberState.SUSPECT) ? "suspected" : entry.state.name().toLowerCase(Locale.ROOT);
	}

	/** A member as one of the two nodes sees it. */
	private record Entry(String name, MemberState state, int startId, int contentVersion) {

		static Entry of(MemberStatus status) {
			return new Entry(status.member().name(), status.state(), status.member().startId(),
					status.member().contentVersion());
		}

		static Entry read(DataInputStream in) throws IOException {
			int state = in.readUnsignedByte();
			if (state >= MemberState.values().length) {
				throw new IOException("there is no state " + state);
			}
			int startId = in.readInt();
			int contentVersion = in.readInt();
			String name = DataStreams.readText(in, "name of a member",
					(text) -> Names.isValid(text, 1, WireLimits.MAX_NAME_BYTES));
			return new Entry(name, MemberState.values()[state], startId, contentVersion);
		}

	}

}
