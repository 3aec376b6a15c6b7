package io.gossip;

/**
 * A member and its state, as one node knows them.
 *
 * @param member what the member publishes about itself
 * @param state the state in which the node sees the member
 * @param incarnation SWIM's incarnation number, which only the member itself increases,
 * for example to refute a suspicion
 */
public record MemberStatus(Member member, MemberState state, long incarnation) {
}
