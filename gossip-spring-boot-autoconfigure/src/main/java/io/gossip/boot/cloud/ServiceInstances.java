package io.gossip.boot.cloud;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.boot.CallFilter;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Finds the instances of a service in the view of this node. Members that do not answer
 * the calls of this application are left out.
 */
final class ServiceInstances {

	private final Supplier<ClusterView> view;

	private final @Nullable OutlierDetector calls;

	private final Predicate<Member> mayCall;

	ServiceInstances(GossipCluster cluster, @Nullable OutlierDetector calls, @Nullable CallFilter filter) {
		this.view = LastKnownView.of(cluster);
		this.calls = calls;
		this.mayCall = (filter != null) ? filter::mayCall : (member) -> true;
	}

	/** Returns the sorted names of the services that have an instance. */
	List<String> services() {
		ClusterView current = this.view.get();
		// The view is null if the cluster is a mock in a test.
		return (current != null) ? current.services() : List.of();
	}

	/** Returns the instances of a service, sorted by name. */
	List<ServiceInstance> instances(String service) {
		ClusterView current = this.view.get();
		if (current == null) {
			return List.of();
		}
		List<Member> members = current.members(service, this.mayCall);
		return ((this.calls != null) ? this.calls.answering(members) : members).stream()
			.map((member) -> (ServiceInstance) new MemberInstance(service, member))
			.toList();
	}

}
