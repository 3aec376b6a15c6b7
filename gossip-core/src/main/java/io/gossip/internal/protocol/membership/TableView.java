package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.text.ViewHashes;
import org.jspecify.annotations.Nullable;

/**
 * A cluster view that is stored in chunks of 128 members. It shares unchanged chunks with
 * the previous and the next view.
 */
final class TableView implements ClusterView {

	static final TableView EMPTY = new TableView(new MemberStatus[0][], new int[MemberState.LEFT.ordinal() + 1],
			List.of(), Set.of(), 0, 0);

	private static final Comparator<MemberStatus> BY_ID = Comparator.comparing((status) -> status.member().id());

	private final @Nullable MemberStatus[][] chunks;

	private final int[] counts;

	private final List<Zone> unreachableZones;

	/** The members that have yet to present their certificate, and get no calls. */
	private final Set<NodeId> unauthenticated;

	private final long hash;

	private final long version;

	/**
	 * All members by identity, sorted on first use. Two threads may sort at the same
	 * time, because their results are equal.
	 */
	private volatile MemberStatus @Nullable [] sorted;

	/** The result of {@link #all}, computed on first use. */
	private volatile @Nullable List<MemberStatus> shown;

	TableView(@Nullable MemberStatus[][] chunks, int[] counts, List<Zone> unreachableZones, Set<NodeId> unauthenticated,
			long hash, long version) {
		this.chunks = chunks;
		this.counts = counts;
		this.unreachableZones = unreachableZones;
		this.unauthenticated = unauthenticated;
		this.hash = hash;
		this.version = version;
	}

	int chunks() {
		return this.chunks.length;
	}

	@Nullable MemberStatus[] chunk(int chunk) {
		return this.chunks[chunk];
	}

	@Override
	public List<Member> members() {
		List<Member> members = new ArrayList<>(size());
		for (MemberStatus status : sorted()) {
			if (status.state().isIn()) {
				members.add(status.member());
			}
		}
		return Collections.unmodifiableList(members);
	}

	@Override
	public List<MemberStatus> all() {
		List<MemberStatus> known = this.shown;
		if (known == null) {
			known = withoutReplaced(Arrays.asList(sorted()));
			this.shown = known;
		}
		return known;
	}

	/**
	 * Removes failed and left members if another member has their address now. A process
	 * without a name is a new member after each restart, and replaces the old one.
	 */
	private List<MemberStatus> withoutReplaced(List<MemberStatus> all) {
		if (this.counts[MemberState.FAILED.ordinal()] + this.counts[MemberState.LEFT.ordinal()] == 0) {
			return Collections.unmodifiableList(all);
		}
		Set<Address> taken = new TreeSet<>(MembershipTable.BY_ADDRESS);
		for (MemberStatus status : all) {
			if (status.state().isIn()) {
				taken.add(status.member().address());
			}
		}
		return all.stream()
			.filter((status) -> status.state().isIn() || !taken.contains(status.member().address()))
			.toList();
	}

	@Override
	public Optional<MemberStatus> find(NodeId id) {
		MemberStatus[] statuses = sorted();
		int low = 0;
		int high = statuses.length - 1;
		while (low <= high) {
			int middle = (low + high) >>> 1;
			int order = statuses[middle].member().id().compareTo(id);
			if (order == 0) {
				return Optional.of(statuses[middle]);
			}
			if (order < 0) {
				low = middle + 1;
			}
			else {
				high = middle - 1;
			}
		}
		return Optional.empty();
	}

	@Override
	public int count(MemberState state) {
		int held = this.counts[state.ordinal()];
		if (held == 0 || state.isIn()) {
			return held;
		}
		return (int) all().stream().filter((status) -> status.state() == state).count();
	}

	@Override
	public long hash() {
		return this.hash;
	}

	@Override
	public long version() {
		return this.version;
	}

	@Override
	public List<Zone> unreachableZones() {
		return this.unreachableZones;
	}

	@Override
	public List<Member> instancesOf(String service, Predicate<Member> filter) {
		return ClusterView.super.instancesOf(service, (member) -> !awaitsCertificate(member) && filter.test(member));
	}

	@Override
	public boolean awaitsCertificate(Member member) {
		return this.unauthenticated.contains(member.id());
	}

	@Override
	public List<String> services() {
		List<String> all = ClusterView.super.services();
		return this.unauthenticated.isEmpty() ? all
				: all.stream().filter((service) -> !instancesOf(service).isEmpty()).toList();
	}

	private MemberStatus[] sorted() {
		MemberStatus[] known = this.sorted;
		if (known == null) {
			List<MemberStatus> all = new ArrayList<>();
			for (@Nullable
			MemberStatus[] chunk : this.chunks) {
				for (MemberStatus status : chunk) {
					if (status != null) {
						all.add(status);
					}
				}
			}
			all.sort(BY_ID);
			known = all.toArray(new MemberStatus[0]);
			this.sorted = known;
		}
		return known;
	}

	@JsonProperty
	String viewHash() {
		return ViewHashes.format(hash());
	}

	@Override
	public String toString() {
		return size() + " members, view hash " + viewHash();
	}

}
