package io.gossip.boot.discovery;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

/**
 * Provides the view of this node. While the node is isolated, this is the last view
 * before the isolation, because calls between the applications use other ports and may
 * still work.
 */
final class LastKnownView implements Supplier<ClusterView> {

	/**
	 * If the last view had at most this many members, the current view is used even if
	 * the node is isolated. The few other members have probably failed, and calls to them
	 * would fail, too.
	 */
	private static final int FEW_MEMBERS = 3;

	private final Supplier<ClusterView> current;

	private final BooleanSupplier isIsolated;

	private volatile @Nullable ClusterView last;

	LastKnownView(Supplier<ClusterView> current, BooleanSupplier isIsolated) {
		this.current = current;
		this.isIsolated = isIsolated;
	}

	static LastKnownView of(GossipNode node) {
		LastKnownView view = new LastKnownView(node.cluster()::view, () -> node.diagnostics().status().isolated());
		// Without this, the last view would be as old as the last lookup.
		node.services().subscribe((event) -> view.get());
		return view;
	}

	@Override
	public ClusterView get() {
		// Read the view first. If it is small because the node has just become isolated,
		// the status already says so.
		ClusterView now = this.current.get();
		ClusterView before = this.last;
		if (before != null && before.size() > FEW_MEMBERS && this.isIsolated.getAsBoolean()) {
			return before;
		}
		this.last = now;
		return now;
	}

}
