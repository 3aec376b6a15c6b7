package io.gossip.internal.feature.comparison;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.SentinelStatus;
import io.gossip.internal.events.NodeListener;
import io.gossip.internal.feature.topics.NodeTopics;
import io.gossip.internal.support.CoalescingTask;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Compares this node's view with the views of its <em>sentinels</em>, which are members
 * that the settings name. A node lists its sentinels in its metadata, and a member that
 * finds its name there publishes its view hash on a reserved topic after each change. Any
 * thread may call the methods.
 */
public final class Sentinels implements NodeListener {

	/** A sentinel waits this long before it publishes, because changes come in bursts. */
	private static final long SETTLING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** Views may differ for this long, because updates take time to spread. */
	private static final long TOLERATED_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** A direct message without a payload asks a sentinel to publish again. */
	private static final byte[] REQUEST = {};

	private final Scheduler scheduler;

	private final GossipCluster cluster;

	private final Topic<byte[]> topic;

	private final Map<String, Sentinel> sentinels = new LinkedHashMap<>();

	private final CoalescingTask publication;

	private long ownHash;

	/**
	 * False if no member watched this node at the last publication, and none has begun
	 * to.
	 */
	private boolean mayBeWatched = true;

	public Sentinels(GossipConfig config, Scheduler scheduler, GossipCluster cluster, NodeTopics topics) {
		this.scheduler = scheduler;
		this.publication = CoalescingTask.delayed(scheduler, SETTLING_NANOS, this::publish);
		this.cluster = cluster;
		config.get(Settings.SENTINELS).forEach((name) -> this.sentinels.put(name, new Sentinel()));
		config.find(Settings.NODE_NAME).ifPresent(this.sentinels::remove);
		this.topic = topics.reserved("sentinels", Codec.bytes(),
				(member) -> this.sentinels.containsKey(member.name()) || isWatchedBy(member));
		this.topic.subscribe(this::onMessage);
		if (!this.sentinels.isEmpty()) {
			this.topic.onMissed((missed) -> onMissed());
		}
	}

	private boolean isWatchedBy(Member member) {
		String names = member.metadata().get(ServiceMetadata.SENTINELS);
		return names != null && ("," + names + ",").contains("," + this.cluster.localMember().name() + ",");
	}

	@Override
	public void onView(ClusterView previous, ClusterView view) {
		updateHash(view);
	}

	@Override
	public void afterPhase(NodePhase phase) {
		if (phase == NodePhase.JOINED) {
			updateHash(this.cluster.view());
		}
	}

	private synchronized void updateHash(ClusterView view) {
		if (view.hash() != this.ownHash) {
			this.sentinels.values().forEach(this::noteIfEqual);
			this.ownHash = view.hash();
			if (this.mayBeWatched) {
				this.publication.request();
			}
		}
	}

	@Override
	public void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent change) {
			onMember(change.member());
		}
	}

	private synchronized void onMember(Member member) {
		if (!this.mayBeWatched && isWatchedBy(member)) {
			this.mayBeWatched = true;
			this.publication.request();
		}
	}

	private void noteIfEqual(Sentinel sentinel) {
		if (isEqual(sentinel)) {
			sentinel.equalNanos = this.scheduler.nanoTime();
		}
	}

	private boolean isEqual(Sentinel sentinel) {
		return sentinel.hash != null && sentinel.hash == this.ownHash;
	}

	private synchronized void publish() {
		Member self = this.cluster.localMember();
		this.mayBeWatched = this.cluster.view()
			.members()
			.stream()
			.anyMatch((member) -> !member.equals(self) && isWatchedBy(member));
		if (this.mayBeWatched) {
			// This fails only if the node has stopped being a member meanwhile.
			var _ = this.topic.publishAsync(ByteBuffer.allocate(Long.BYTES).putLong(this.ownHash).array());
		}
	}

	private synchronized void onMessage(TopicMessage<byte[]> message) {
		Sentinel sentinel = this.sentinels.get(message.sender().name());
		if (message.payload().length == 0) {
			this.publication.request();
		}
		else if (sentinel != null && message.payload().length == Long.BYTES) {
			noteIfEqual(sentinel);
			sentinel.hash = ByteBuffer.wrap(message.payload()).getLong();
			sentinel.heardNanos = this.scheduler.nanoTime();
		}
	}

	/**
	 * Handles a join, a partition or a loss. The first two also change the views of the
	 * sentinels, so this node waits for their next hashes before it asks for them.
	 */
	private void onMissed() {
		long missedNanos = this.scheduler.nanoTime();
		this.scheduler.schedule(TOLERATED_NANOS, () -> requestHashesOlderThan(missedNanos));
	}

	private synchronized void requestHashesOlderThan(long nanos) {
		Member self = this.cluster.localMember();
		for (Member member : this.cluster.view().members()) {
			Sentinel sentinel = member.equals(self) ? null : this.sentinels.get(member.name());
			if (sentinel != null && !isEqual(sentinel) && (sentinel.hash == null || sentinel.heardNanos - nanos < 0)) {
				var _ = this.topic.sendAsync(member, REQUEST);
			}
		}
	}

	public synchronized List<SentinelStatus> status() {
		long nowNanos = this.scheduler.nanoTime();
		List<SentinelStatus> status = new ArrayList<>();
		this.sentinels.forEach((name, sentinel) -> {
			Long equalNanos = isEqual(sentinel) ? (Long) nowNanos : sentinel.equalNanos;
			status.add(new SentinelStatus(name, sentinel.hash,
					(sentinel.hash != null) ? Duration.ofNanos(nowNanos - sentinel.heardNanos) : null,
					(equalNanos != null) ? Duration.ofNanos(nowNanos - equalNanos) : null,
					equalNanos == null || nowNanos - equalNanos > TOLERATED_NANOS));
		});
		return List.copyOf(status);
	}

	/** What this node knows of the view of one sentinel. */
	private static final class Sentinel {

		private @Nullable Long hash;

		private long heardNanos;

		/** When the two view hashes last stopped being equal. */
		private @Nullable Long equalNanos;

	}

}
