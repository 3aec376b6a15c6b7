package io.gossip;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.internal.text.ViewHashes;

/**
 * A view with a fixed list of members, for tests and for a node that has not joined yet.
 */
final class FixedView implements ClusterView {

	private final List<MemberStatus> all;

	FixedView(List<MemberStatus> all) {
		this.all = all.stream().sorted(Comparator.comparing((status) -> status.member().id())).toList();
	}

	@Override
	public List<Member> members() {
		return this.all.stream().filter((status) -> status.state().isLive()).map(MemberStatus::member).toList();
	}

	@Override
	public List<MemberStatus> all() {
		return this.all;
	}

	@Override
	public Optional<MemberStatus> find(NodeId id) {
		return this.all.stream().filter((status) -> status.member().id().equals(id)).findFirst();
	}

	@Override
	public int count(MemberState state) {
		return (int) this.all.stream().filter((status) -> status.state() == state).count();
	}

	@Override
	public long hash() {
		long hash = 0;
		for (Member member : members()) {
			hash ^= 31 * (31 * member.id().value() + member.startId()) + member.contentVersion();
		}
		return hash;
	}

	@Override
	public long version() {
		return 0;
	}

	@JsonProperty
	String viewHash() {
		return ViewHashes.format(hash());
	}

	@Override
	public String toString() {
		return members().size() + " members, view hash " + viewHash() + ": "
				+ members().stream().map(Member::name).toList();
	}

}
