package io.gossip.boot.discovery;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Member;

import org.springframework.cloud.client.ServiceInstance;

/** Finds the instances of a service that this application should call. */
final class ServiceInstances {

	private final Supplier<ClusterView> view;

	private final OutlierDetector outliers;

	private final Predicate<Member> mayCall;

	ServiceInstances(Supplier<ClusterView> view, OutlierDetector outliers, Predicate<Member> mayCall) {
		this.view = view;
		this.outliers = outliers;
		this.mayCall = mayCall;
	}

	/** Returns the sorted names of the services that have an instance. */
	List<String> services() {
		return this.view.get().services();
	}

	/** Returns the instances of a service, sorted by name. */
	List<ServiceInstance> instances(String service) {
		return this.outliers.withoutEjected(this.view.get().instancesOf(service, this.mayCall))
			.stream()
			.<ServiceInstance>map((member) -> new MemberInstance(service, member))
			.toList();
	}

}
