package io.gossip.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.gossip.Internal;
import io.gossip.Member;

/**
 * Decides which members this application may call. Discovery and the load balancer use
 * only the members that all beans of this type allow, and apply them before any other
 * rule. With revocations, the library adds a filter that excludes revoked members.
 *
 * @hidden
 */
@Internal
public interface CallFilter {

	/**
	 * Returns whether this application may call a member. This method is invoked on the
	 * caller's thread for every load-balanced call, so it must be thread-safe and must
	 * not block.
	 */
	boolean mayCall(Member member);

	/**
	 * Adds a listener, which the filter must call as soon as its answer for any member
	 * has changed, so that the load balancer can invalidate its cache.
	 */
	void onChange(Runnable listener);

	/** Returns a predicate that accepts the members which all of the filters allow. */
	static Predicate<Member> allOf(Iterable<? extends CallFilter> filters) {
		List<CallFilter> all = new ArrayList<>();
		filters.forEach(all::add);
		return (member) -> all.stream().allMatch((filter) -> filter.mayCall(member));
	}

}
