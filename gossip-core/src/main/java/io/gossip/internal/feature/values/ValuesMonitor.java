package io.gossip.internal.feature.values;

import java.util.function.IntSupplier;

import io.gossip.ClusterValueChanged;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;

/**
 * Warns before the cluster values are full, because a new kill switch would be refused.
 *
 * @param warnings the node's warnings
 * @param percentFull how much of their room the values take
 */
public record ValuesMonitor(Warnings warnings, IntSupplier percentFull) implements NodeListener {

	private static final int MIN_PERCENT = 80;

	@Override
	public void onValue(ClusterValueChanged change) {
		int percent = this.percentFull.getAsInt();
		if (percent >= MIN_PERCENT) {
			this.warnings.raise(Warning.VALUES_NEARLY_FULL,
					"The cluster values take " + percent + " % of their 64 KB. At 100 %, new keys are refused. Remove"
							+ " some, or keep such data in a database.");
		}
		else {
			this.warnings.clear(Warning.VALUES_NEARLY_FULL);
		}
	}

}
