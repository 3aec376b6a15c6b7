package io.gossip.diagnostics;

import java.util.List;

/**
 * The differences between the views of this node and of another member.
 *
 * @param differences one sentence for each difference, or empty if the views are equal
 * @param isComplete whether the list contains all differences; a long list is truncated
 */
public record ViewComparison(List<String> differences, boolean isComplete) {
}
