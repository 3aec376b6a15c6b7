package io.gossip.boot.discovery;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.node.GossipNode;

/**
 * Decides which members this application calls. Discovery and the endpoint both ask this
 * class, so that the endpoint shows what really happens. It is thread-safe.
 *
 * @hidden
 */
@Internal
public final class CallTargets {

	private final Supplier<ClusterView> view;

	private final OutlierDetector outliers;

	private final Predicate<Member> mayCall;

	CallTargets(Supplier<ClusterView> view, OutlierDetector outliers, Predicate<Member> mayCall) {
		this.view = view;
		this.outliers = outliers;
		this.mayCall = mayCall;
	}

	/** Returns the targets of an application that reads them from the view itself. */
	public static CallTargets withoutDiscovery(GossipNode node, Predicate<Member> mayCall) {
		return new CallTargets(node.cluster()::view, OutlierDetector.of(node), mayCall);
	}

	/** Returns the sorted names of the services that have an instance. */
	List<String> services() {
		return this.view.get().services();
	}

	/** Returns the members of a service that may be called now, sorted by name. */
	List<Member> of(String service) {
		return this.outliers.withoutEjected(this.view.get().instancesOf(service, this.mayCall));
	}

	/** Returns the status of each member in this node's current view. */
	public Map<NodeId, CallStatus> describe(ClusterView current) {
		ClusterView used = this.view.get();
		Set<Member> called = new HashSet<>();
		used.services()
			.forEach(
					(service) -> called.addAll(this.outliers.regularlyCalled(used.instancesOf(service, this.mayCall))));
		List<Member> ejected = this.outliers.ejected();
		Set<Member> listed = new HashSet<>();
		current.services().forEach((service) -> listed.addAll(current.instancesOf(service)));
		Map<NodeId, CallStatus> statuses = new HashMap<>();
		for (MemberStatus status : current.all()) {
			Member member = status.member();
			Availability availability = inView(current, status);
			if (availability == Availability.AVAILABLE && !listed.contains(member)) {
				availability = Availability.UNAUTHENTICATED;
			}
			else if (availability == Availability.AVAILABLE && this.outliers.isFrozen(member)) {
				availability = Availability.FROZEN;
			}
			else if (availability == Availability.AVAILABLE && ejected.contains(member)) {
				availability = Availability.EJECTED;
			}
			statuses.put(member.id(), new CallStatus(availability, called.contains(member)));
		}
		return statuses;
	}

	private Availability inView(ClusterView current, MemberStatus status) {
		Member member = status.member();
		if (!status.state().isLive()) {
			return (status.state() == MemberState.LEFT) ? Availability.LEFT : Availability.FAILED;
		}
		if (current.unreachableZones().contains(member.zone())) {
			return Availability.ZONE_UNREACHABLE;
		}
		if (status.state() == MemberState.SUSPECT) {
			return Availability.SUSPECTED;
		}
		Availability declared = Availability.declaredBy(member);
		return (declared == Availability.DRAINING || this.mayCall.test(member)) ? declared : Availability.REVOKED;
	}

	/**
	 * Whether a member gets calls.
	 *
	 * @param availability the reason
	 * @param getsCalls true if the member is available, and also if it is called for lack
	 * of better ones: most of its service is suspected, frozen or ejected, or this node
	 * is isolated
	 * @hidden
	 */
	@Internal
	public record CallStatus(Availability availability, boolean getsCalls) {
	}

}
