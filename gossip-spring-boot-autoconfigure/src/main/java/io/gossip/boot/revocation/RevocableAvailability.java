package io.gossip.boot.revocation;

import io.gossip.revocation.Revocations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * The availability of an instance that can be revoked. While it must not serve, its
 * {@link ReadinessState} refuses traffic, whatever the application has published, so that
 * its readiness probe reports {@code OUT_OF_SERVICE}. Its liveness does not change.
 */
class RevocableAvailability extends ApplicationAvailabilityBean {

	private final Revocations revocations;

	RevocableAvailability(Revocations revocations) {
		this.revocations = revocations;
	}

	@Override
	@SuppressWarnings("unchecked")
	public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> stateType) {
		return (stateType == ReadinessState.class && this.revocations.isRefusing())
				? (AvailabilityChangeEvent<S>) new AvailabilityChangeEvent<>(this.revocations,
						ReadinessState.REFUSING_TRAFFIC)
				: super.getLastChangeEvent(stateType);
	}

}
