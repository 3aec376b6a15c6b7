package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.internal.protocol.sentinel.SentinelView;
import org.jspecify.annotations.Nullable;

/**
 * The state of a sentinel, which is a member whose view this node compares with its own.
 *
 * @param name the name of the sentinel
 * @param viewHash the last view hash that the sentinel has sent, null if it never sent
 * one
 * @param heardAgo how long ago the sentinel first sent this view hash, null if it never
 * sent one
 * @param matchedAgo how long ago the sentinel and this node last had the same view hash:
 * zero if they have it now, null if they never had
 * @param divergent whether the view hash of the sentinel differs from that of this node
 * or is unknown. This is false until two seconds after both were last equal, because
 * updates take time to spread. Suspicions do not change a view hash.
 */
public record SentinelStatus(String name, @Nullable Long viewHash, @Nullable Duration heardAgo,
		@Nullable Duration matchedAgo, boolean divergent) {

	/**
	 * Combines the names of the sentinels with what this node knows of their views. Both
	 * lists have the same order.
	 */
	static List<SentinelStatus> of(List<String> names, List<SentinelView> views, long nowNanos) {
		return IntStream.range(0, views.size()).mapToObj((i) -> of(names.get(i), views.get(i), nowNanos)).toList();
	}

	private static SentinelStatus of(String name, SentinelView view, long nowNanos) {
		Long equalNanos = view.isEqual() ? (Long) nowNanos : view.equalNanos();
		return new SentinelStatus(name, view.hash(), (view.hash() != null) ? ago(view.sinceNanos(), nowNanos) : null,
				(equalNanos != null) ? ago(equalNanos, nowNanos) : null, view.isDivergent(nowNanos));
	}

	private static Duration ago(long thenNanos, long nowNanos) {
		return Duration.ofNanos(Math.max(0, nowNanos - thenNanos));
	}

}
