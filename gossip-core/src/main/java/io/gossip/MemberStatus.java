package io.gossip;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** A member and its state, as one node knows them. */
public final class MemberStatus {

	private final Member member;

	private final MemberState state;

	private final long incarnation;

	/** Creates a status, for example for {@link ClusterView#of} in a test. */
	public MemberStatus(Member member, MemberState state, long incarnation) {
		this.member = member;
		this.state = state;
		this.incarnation = incarnation;
	}

	/** Returns what the member publishes about itself. */
	@JsonProperty
	public Member member() {
		return this.member;
	}

	/** Returns the state in which the node sees the member. */
	@JsonProperty
	public MemberState state() {
		return this.state;
	}

	/**
	 * Returns SWIM's incarnation number, which only the member itself increases, for
	 * example to refute a suspicion.
	 */
	@JsonProperty
	public long incarnation() {
		return this.incarnation;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof MemberStatus that && this.member.equals(that.member) && this.state == that.state
				&& this.incarnation == that.incarnation;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.member, this.state, this.incarnation);
	}

	@Override
	public String toString() {
		return "MemberStatus[member=" + this.member + ", state=" + this.state + ", incarnation=" + this.incarnation
				+ "]";
	}

}
