package io.gossip.boot.health;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

import io.gossip.boot.ReadinessCheck;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.contributor.Status;

/**
 * Checks the {@code readiness} health group, which Kubernetes probes as well, with the
 * group's own status order and HTTP mapping. While the application refuses traffic, the
 * component {@code readinessState} counts as {@code UP}, because the node follows this
 * state by events and must not wait for the next check when it changes back.
 */
class ReadinessGroup implements ReadinessCheck {

	private static final String GROUP = "readiness";

	private static final String STATE = "readinessState";

	/** Any {@code http-mapping} replaces the default that maps these to 503. */
	private static final Set<Status> NOT_READY = Set.of(Status.DOWN, Status.OUT_OF_SERVICE);

	private static final int FIRST_HTTP_ERROR = 400;

	private final HealthEndpoint endpoint;

	private final HealthEndpointGroup group;

	private final ApplicationAvailability availability;

	ReadinessGroup(HealthEndpoint endpoint, HealthEndpointGroups groups, ApplicationAvailability availability) {
		this.endpoint = endpoint;
		this.group = Objects.requireNonNullElse(groups.get(GROUP), groups.getPrimary());
		this.availability = availability;
	}

	@Override
	public boolean isReady() {
		boolean isRefusing = this.availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC;
		HealthDescriptor health = this.endpoint.healthForPath(GROUP);
		if (health == null) {
			return true;
		}
		Status status = isRefusing ? statusIfAccepting(health) : health.getStatus();
		return !NOT_READY.contains(status)
				&& this.group.getHttpCodeStatusMapper().getStatusCode(status) < FIRST_HTTP_ERROR;
	}

	private Status statusIfAccepting(HealthDescriptor health) {
		if (!(health instanceof CompositeHealthDescriptor composite) || composite.getComponents() == null) {
			return health.getStatus();
		}
		Set<Status> statuses = new HashSet<>();
		composite.getComponents()
			.forEach((name, component) -> statuses.add(name.equals(STATE) ? Status.UP : component.getStatus()));
		return this.group.getStatusAggregator().getAggregateStatus(statuses);
	}

}
