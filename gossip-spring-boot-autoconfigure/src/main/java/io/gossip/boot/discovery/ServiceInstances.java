package io.gossip.boot.discovery;

import java.util.List;

import org.springframework.cloud.client.ServiceInstance;

/** Presents the members that this application should call as service instances. */
final class ServiceInstances {

	private final CallTargets targets;

	ServiceInstances(CallTargets targets) {
		this.targets = targets;
	}

	/** Returns the sorted names of the services that have an instance. */
	List<String> services() {
		return this.targets.services();
	}

	/** Returns the instances of a service, sorted by name. */
	List<ServiceInstance> instances(String service) {
		return this.targets.of(service)
			.stream()
			.<ServiceInstance>map((member) -> new MemberInstance(service, member))
			.toList();
	}

}
