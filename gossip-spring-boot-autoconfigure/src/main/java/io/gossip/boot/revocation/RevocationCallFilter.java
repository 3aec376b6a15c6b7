package io.gossip.boot.revocation;

import io.gossip.Member;
import io.gossip.boot.CallFilter;
import io.gossip.revocation.Revocations;

/** Leaves out revoked members, so that this application does not call them. */
final class RevocationCallFilter implements CallFilter {

	private final Revocations revocations;

	RevocationCallFilter(Revocations revocations) {
		this.revocations = revocations;
	}

	@Override
	public boolean mayCall(Member member) {
		return this.revocations.mayCall(member);
	}

	@Override
	public void onChange(Runnable listener) {
		var _ = this.revocations.observe(listener);
	}

}
