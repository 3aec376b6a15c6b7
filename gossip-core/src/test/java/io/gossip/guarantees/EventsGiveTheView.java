package io.gossip.guarantees;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import org.jspecify.annotations.Nullable;

/** An application that replays the events knows the members as the view has them. */
final class EventsGiveTheView implements Guarantee {

	private final Map<Instance, Map<NodeId, String>> replayed = new LinkedHashMap<>();

	private final Map<Instance, ClusterView> checked = new HashMap<>();

	@Override
	public void observe(Instance instance) {
		Map<NodeId, Member> members = new TreeMap<>();
		Set<NodeId> suspects = new TreeSet<>();
		Map<NodeId, String> described = new TreeMap<>();
		this.replayed.put(instance, described);
		instance.cluster.subscribe((event) -> {
			if (event instanceof NodeEvent.PhaseChanged change && change.phase() == NodePhase.JOINING) {
				members.clear();
				suspects.clear();
			}
			else if (event instanceof MemberEvent change) {
				replay(change, members, suspects);
			}
			described.clear();
			members.forEach((id, member) -> described.put(id, describe(member, suspects.contains(id))));
		});
	}

	private static void replay(MemberEvent event, Map<NodeId, Member> members, Set<NodeId> suspects) {
		NodeId id = event.member().id();
		if (event instanceof MemberEvent.Joined || event instanceof MemberEvent.Updated) {
			members.put(id, event.member());
		}
		else if (event instanceof MemberEvent.Suspected) {
			suspects.add(id);
		}
		else {
			suspects.remove(id);
			if (!(event instanceof MemberEvent.Recovered)) {
				members.remove(id);
			}
		}
	}

	private static String describe(Member member, boolean isSuspected) {
		return member + " " + member.startId() + " " + member.metadata() + (isSuspected ? " suspected" : "");
	}

	@Override
	public @Nullable String violation() {
		for (Map.Entry<Instance, Map<NodeId, String>> entry : this.replayed.entrySet()) {
			Instance instance = entry.getKey();
			ClusterView view = instance.cluster.view();
			if (!instance.node.isResponsive() || view.equals(this.checked.get(instance))
					|| instance.node.gossipNode().diagnostics().status().eventsQueued() > 0) {
				continue;
			}
			this.checked.put(instance, view);
			Map<NodeId, String> actual = new TreeMap<>();
			view.all()
				.stream()
				.filter((status) -> status.state().isLive() && !status.member().id().equals(instance.node.id()))
				.forEach((status) -> actual.put(status.member().id(),
						describe(status.member(), status.state() == MemberState.SUSPECT)));
			if (!actual.equals(entry.getValue())) {
				return "the events of " + instance + " give " + entry.getValue().values() + ", but its view has "
						+ actual.values();
			}
		}
		return null;
	}

}
