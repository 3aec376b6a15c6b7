package io.gossip.boot.revocation;

import io.gossip.revocation.Revocations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.ApplicationAvailabilityBean;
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

	/** The last event stays the application's, because no event ends this refusal. */
	@Override
	public <S extends AvailabilityState> @Nullable S getState(Class<S> stateType) {
		return (stateType == ReadinessState.class && this.revocations.isRefusing())
				? stateType.cast(ReadinessState.REFUSING_TRAFFIC) : super.getState(stateType);
	}

}
