package io.gossip.internal.protocol.membership;

/**
 * What this node knows of members.
 *
 * @param table the members with their state and versions
 * @param times when this node last heard from each member, and how old each state is
 * @param zones which zones are unreachable
 * @param suspicions which members are suspected, and by whom
 */
public record MembershipState(MembershipTable table, MemberTimes times, UnreachableZones zones, Suspicions suspicions) {
}
