package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import org.jspecify.annotations.Nullable;

/**
 * An immutable copy of 128 slots of the member table. It is sorted and grouped on first
 * use, and all views that share it benefit from that. Two threads may do so at the same
 * time, because their results are equal.
 */
final class ViewChunk {

	static final Comparator<MemberStatus> BY_ID = (one, other) -> one.member().id().compareTo(other.member().id());

	private final @Nullable MemberStatus[] slots;

	/** Scanning these is far cheaper than following the references to the members. */
	private final long[] ids;

	private volatile @Nullable List<MemberStatus> sorted;

	private volatile @Nullable Map<String, List<MemberStatus>> byService;

	ViewChunk(@Nullable MemberStatus[] slots) {
		this.slots = slots;
		this.ids = new long[slots.length];
		for (int i = 0; i < slots.length; i++) {
			MemberStatus status = slots[i];
			this.ids[i] = (status != null) ? status.member().id().value() : 0;
		}
	}

	@Nullable MemberStatus[] slots() {
		return this.slots;
	}

	List<MemberStatus> sorted() {
		List<MemberStatus> known = this.sorted;
		if (known == null) {
			known = Arrays.stream(this.slots).filter(Objects::nonNull).sorted(BY_ID).toList();
			this.sorted = known;
		}
		return known;
	}

	@Nullable MemberStatus find(NodeId id) {
		for (int i = 0; i < this.ids.length; i++) {
			if (this.ids[i] == id.value()) {
				return this.slots[i];
			}
		}
		return null;
	}

	void forEachMember(LongPredicate isWanted, Consumer<Member> action) {
		for (int i = 0; i < this.ids.length; i++) {
			MemberStatus status = this.slots[i];
			if (status != null && isWanted.test(this.ids[i]) && status.state().isLive()) {
				action.accept(status.member());
			}
		}
	}

	List<MemberStatus> membersOf(String service) {
		Map<String, List<MemberStatus>> known = this.byService;
		if (known == null) {
			known = new TreeMap<>();
			for (MemberStatus status : sorted()) {
				if (status.state().isLive()) {
					known
						.computeIfAbsent(ServiceMetadata.serviceOf(status.member().metadata()),
								(absent) -> new ArrayList<>(1))
						.add(status);
				}
			}
			this.byService = known;
		}
		return known.getOrDefault(service, List.of());
	}

}
