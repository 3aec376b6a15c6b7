package io.gossip.boot.health;

import java.util.Map;
import java.util.Set;

import io.gossip.boot.ReadinessCheck;

import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;

/**
 * Checks the {@code readiness} health group, which Kubernetes probes as well. The
 * component {@code readinessState} of this group is ignored, because the node learns of
 * this state sooner, by events.
 */
class ReadinessGroup implements ReadinessCheck {

	private static final String GROUP = "readiness";

	private static final String STATE = "readinessState";

	private static final Set<Status> NOT_READY = Set.of(Status.DOWN, Status.OUT_OF_SERVICE);

	private final HealthEndpoint endpoint;

	ReadinessGroup(HealthEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	@Override
	public boolean isReady() {
		HealthDescriptor group = this.endpoint.healthForPath(GROUP);
		if (!(group instanceof CompositeHealthDescriptor composite) || composite.getComponents() == null) {
			return group == null || !NOT_READY.contains(group.getStatus());
		}
		return composite.getComponents()
			.entrySet()
			.stream()
			.filter((component) -> !component.getKey().equals(STATE))
			.map(Map.Entry::getValue)
			.noneMatch((component) -> NOT_READY.contains(component.getStatus()));
	}

}
