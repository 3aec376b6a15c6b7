package orders;

import io.gossip.revocation.RevocationEvent;
import io.gossip.revocation.Revocations;

import org.springframework.context.Lifecycle;
import org.springframework.context.event.EventListener;

/**
 * Code blocks of the documents about revocations. The build puts each block in place of
 * the {@code // docs:} comment that has its words. This class is not a bean, because the
 * tests have no store that could revoke a node, so the build only compiles it.
 */
class Revoked {

	private final Lifecycle consumers;

	Revoked(Lifecycle consumers) {
		this.consumers = consumers;
	}

	void decide(Revocations revocations) {
		// docs: revocations.reinstate(
	}

	// docs: RevocationEvent.Revoked event

}
