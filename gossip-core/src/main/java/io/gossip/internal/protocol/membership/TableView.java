package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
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

	static final TableView EMPTY = new TableView(new ViewChunk[0], new int[MemberState.LEFT.ordinal() + 1], List.of(),
			Set.of(), 0, 0);

	private final ViewChunk[] chunks;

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
	private volatile @Nullable List<MemberStatus> sorted;

	/** The result of {@link #all}, computed on first use. */
	private volatile @Nullable List<MemberStatus> shown;

	private volatile @Nullable List<Member> members;

	private volatile @Nullable List<String> services;

	TableView(ViewChunk[] chunks, int[] counts, List<Zone> unreachableZones, Set<NodeId> unauthenticated, long hash,
			long version) {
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

	ViewChunk chunk(int chunk) {
		return this.chunks[chunk];
	}

	@Override
	public List<Member> members() {
		List<Member> known = this.members;
		if (known == null) {
			known = sorted().stream().filter((status) -> status.state().isLive()).map(MemberStatus::member).toList();
			this.members = known;
		}
		return known;
	}

	@Override
	public List<MemberStatus> membersOf(String service) {
		return merge((chunk) -> chunk.membersOf(service));
	}

	@Override
	public void forEachMember(LongPredicate isWanted, Consumer<Member> action) {
		for (ViewChunk chunk : this.chunks) {
			chunk.forEachMember(isWanted, action);
		}
	}

	@Override
	public List<MemberStatus> all() {
		List<MemberStatus> known = this.shown;
		if (known == null) {
			known = withoutReplaced(sorted());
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
			return all;
		}
		Set<Address> vacant = new TreeSet<>(MembershipTable.BY_ADDRESS);
		all.stream()
			.filter((status) -> !status.state().isLive())
			.forEach((gone) -> vacant.add(gone.member().address()));
		members().forEach((member) -> vacant.remove(member.address()));
		return all.stream()
			.filter((status) -> status.state().isLive() || vacant.contains(status.member().address()))
			.toList();
	}

	@Override
	public Optional<MemberStatus> find(NodeId id) {
		for (ViewChunk chunk : this.chunks) {
			MemberStatus status = chunk.find(id);
			if (status != null) {
				return Optional.of(status);
			}
		}
		return Optional.empty();
	}

	@Override
	public int count(MemberState state) {
		int held = this.counts[state.ordinal()];
		if (held == 0 || state.isLive()) {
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
		List<String> all = this.services;
		if (all == null) {
			all = ClusterView.super.services();
			this.services = all;
		}
		return this.unauthenticated.isEmpty() ? all
				: all.stream().filter((service) -> !instancesOf(service).isEmpty()).toList();
	}

	private List<MemberStatus> sorted() {
		List<MemberStatus> known = this.sorted;
		if (known == null) {
			known = merge(ViewChunk::sorted);
			this.sorted = known;
		}
		return known;
	}

	/** The parts are sorted already, so that the sort only has to merge them. */
	private List<MemberStatus> merge(Function<ViewChunk, List<MemberStatus>> part) {
		List<MemberStatus> all = new ArrayList<>();
		for (ViewChunk chunk : this.chunks) {
			all.addAll(part.apply(chunk));
		}
		all.sort(ViewChunk.BY_ID);
		return Collections.unmodifiableList(all);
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
