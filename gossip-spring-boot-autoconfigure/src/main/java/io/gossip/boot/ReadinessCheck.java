package io.gossip.boot;

import io.gossip.Internal;

/**
 * A check that decides, together with the application's {@code ReadinessState}, whether
 * other members call this instance. A bean of this type is called every five seconds. The
 * default bean checks the {@code readiness} health group.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface ReadinessCheck {

	/**
	 * Returns whether the instance can serve requests. The instance is treated as not
	 * ready if this method throws an exception, which is logged, or takes longer than
	 * five seconds. A call that hangs for 30 seconds or more may be overtaken by the
	 * next, and its result is then ignored.
	 */
	boolean isReady();

}
