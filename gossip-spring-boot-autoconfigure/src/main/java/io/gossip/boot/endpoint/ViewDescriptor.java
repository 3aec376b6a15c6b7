package io.gossip.boot.endpoint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.gossip.ClusterView;
import io.gossip.diagnostics.Observations;
import io.gossip.spi.Formats;

/**
 * A view of the cluster, and the members that have this view.
 *
 * @param viewHash the hash of the members in this view
 * @param heardMillisAgo the names of the other members that sent this view hash lately,
 * and how many milliseconds ago they sent it
 */
record ViewDescriptor(String viewHash, Map<String, Long> heardMillisAgo) {

	/**
	 * Returns the view of this node, then all others. A member whose view hash this node
	 * had a moment before is listed under the view of this node, because updates take
	 * time to spread.
	 */
	static List<ViewDescriptor> of(ClusterView view, Observations observations) {
		Map<String, Map<String, Long>> views = new LinkedHashMap<>();
		views.put(Formats.viewHash(view.hash()), new LinkedHashMap<>());
		for (Observations.HeardView heard : observations.heard()) {
			view.find(heard.member()).filter((status) -> status.state().isLive()).ifPresent((status) -> {
				String hash = heard.divergent() ? Formats.viewHash(heard.viewHash()) : Formats.viewHash(view.hash());
				views.computeIfAbsent(hash, (other) -> new LinkedHashMap<>())
					.put(status.member().name(), heard.ago().toMillis());
			});
		}
		List<ViewDescriptor> descriptors = new ArrayList<>();
		views.forEach((hash, members) -> descriptors.add(new ViewDescriptor(hash, members)));
		return descriptors;
	}

}
