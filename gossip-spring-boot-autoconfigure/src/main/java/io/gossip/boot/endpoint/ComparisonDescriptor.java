package io.gossip.boot.endpoint;

import java.util.List;

import io.gossip.diagnostics.ViewComparison;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of the view of this node with that of another member.
 *
 * @param equal whether both nodes see the same members in the same states, or null if the
 * views could not be compared
 * @param summary the result in words, or the reason why the views could not be compared
 * @param differences one sentence for each difference
 */
record ComparisonDescriptor(@Nullable Boolean equal, String summary, List<String> differences) {

	static ComparisonDescriptor of(ViewComparison comparison, String peer) {
		int count = comparison.differences().size();
		if (count == 0 && comparison.isComplete()) {
			return new ComparisonDescriptor(true, "This node and " + peer + " see the same members.", List.of());
		}
		String more = comparison.isComplete() ? "" : " There are more, which are not shown.";
		return new ComparisonDescriptor(false,
				"This node and " + peer + " disagree on " + ((count == 1) ? "1 member." : count + " members.") + more
						+ " Updates need a second or two to spread, so compare again before you act.",
				comparison.differences());
	}

	static ComparisonDescriptor failed(String reason) {
		return new ComparisonDescriptor(null, reason, List.of());
	}

}
