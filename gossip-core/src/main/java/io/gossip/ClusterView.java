package io.gossip;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An immutable snapshot of the members that this node knows. Call
 * {@link GossipCluster#view()} again to see later changes. Views are eventually
 * consistent, so two nodes may disagree briefly, or for the duration of a network
 * partition.
 *
 * <p>
 * To find the owner of a key, use {@link Ownership}. Applications should not implement
 * this interface; tests can use {@link #of}.
 */
@JsonIncludeProperties({ "viewHash", "members" })
public interface ClusterView {

	/** Creates a view of the given members, for use in tests. */
	static ClusterView of(MemberStatus... members) {
		return new FixedView(Arrays.asList(members));
	}

	/**
	 * Returns the members that are alive or suspected, including this node, ordered by
	 * id.
	 */
	@JsonProperty("members")
	List<Member> members();

	/**
	 * Returns all members that this node remembers with their states, including failed
	 * and left ones, ordered by id.
	 */
	List<MemberStatus> all();

	/** Returns a member with its state, or empty if this node does not remember it. */
	Optional<MemberStatus> find(NodeId id);

	/** Returns the number of members in the given state. */
	int count(MemberState state);

	/** Returns the number of {@link #members()}. */
	default int size() {
		return count(MemberState.ALIVE) + count(MemberState.SUSPECT);
	}

	/**
	 * Returns whether a member can take on work, which requires that it is ready, in
	 * service, not revoked, not shutting down and not in an unreachable zone. It can then
	 * own keys, but only {@link #instancesOf} says whether it can be called.
	 * @param member one of the {@link #members()} of this view
	 */
	default boolean isAvailable(Member member) {
		return ServiceMembers.isAvailable(this, member);
	}

	/**
	 * Returns the instances of a service that can take requests, ordered by name. They
	 * are {@linkplain #isAvailable available}, publish a valid HTTP address, and are
	 * neither {@linkplain ServiceMetadata#UNREGISTERED unregistered} nor suspected. If
	 * more than half of them are suspected, this node's own network is the likelier
	 * culprit, so the suspects are returned as well. In a cluster with certificates, an
	 * instance is returned only once it has presented its certificate, which usually
	 * takes a fraction of a second.
	 * @param service the {@linkplain Member#service() service} of the instances
	 */
	default List<Member> instancesOf(String service) {
		return instancesOf(service, (member) -> true);
	}

	/**
	 * Returns the instances of a service that can take requests and pass a filter.
	 * @param filter applies before all other rules, for example
	 * {@code revocations::mayCall}
	 * @see #instancesOf(String)
	 */
	default List<Member> instancesOf(String service, Predicate<Member> filter) {
		return ServiceMembers.of(this, service, filter);
	}

	/**
	 * Returns the members of a service that are alive or suspected, ordered by id.
	 * @param service the name in lower case, or empty for the members without a service
	 * @hidden
	 */
	@Internal
	default List<MemberStatus> membersOf(String service) {
		return all().stream()
			.filter((status) -> status.state().isLive()
					&& ServiceMetadata.serviceOf(status.member().metadata()).equals(service))
			.toList();
	}

	/**
	 * Visits the {@link #members()} in any order, without the cost of sorting them.
	 * @param isWanted tests the value of each id right before its member would be visited
	 * @hidden
	 */
	@Internal
	default void forEachMember(LongPredicate isWanted, Consumer<Member> action) {
		members().stream().filter((member) -> isWanted.test(member.id().value())).forEach(action);
	}

	/**
	 * Returns whether a member has yet to present its certificate, so that its record may
	 * have been invented by another member.
	 * @hidden
	 */
	@Internal
	default boolean awaitsCertificate(Member member) {
		return false;
	}

	/** Returns the sorted names of the services with at least one callable instance. */
	default List<String> services() {
		return ServiceMembers.services(this);
	}

	/**
	 * Returns the zones in which no member answers. Their members are declared failed
	 * only after a long timeout, and should not receive requests in the meantime.
	 */
	default List<Zone> unreachableZones() {
		return List.of();
	}

	/**
	 * Returns the view hash. Nodes with equal hashes have the same members. It changes
	 * when a member joins, fails, leaves, restarts or changes its metadata, but not when
	 * one is suspected. Logs, health and metrics show it shortened to seven digits.
	 */
	long hash();

	/**
	 * Returns a number that increases with every change of this node's view. It starts
	 * over when the node is restarted.
	 */
	long version();

}
