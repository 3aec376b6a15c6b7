package io.gossip.internal.protocol.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;

/**
 * Knows which instances have shown their certificates to this node. Any member can spread
 * records of others, but the transport accepts a frame only in a name that the
 * certificate of its connection has. This node therefore asks each instance of a service
 * for a frame, and offers it for calls once one has arrived.
 */
public final class Authentications {

	private static final long TICK_NANOS = Duration.ofMillis(100).toNanos();

	/** Each question may cost a TLS handshake. */
	private static final int QUESTIONS_PER_TICK = 8;

	private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

	/** A member with one of these entries is offered for calls, or to Prometheus. */
	private static final List<String> CALLED_WITH = List.of(ServiceMetadata.SERVICE, ServiceMetadata.HTTP_PORT,
			ServiceMetadata.MANAGEMENT_PORT);

	private final NodeContext node;

	private final MembershipTable table;

	/** Sends a frame that a member answers with a frame. */
	private final Consumer<Member> question;

	private final Timer timer;

	private final boolean isRequired;

	/** The authenticated instance of each live member. */
	private final Map<Long, Integer> instances = new TreeMap<>();

	/** When each member that is not authenticated was last asked. */
	private final Map<Long, Long> askedNanos = new TreeMap<>();

	private int cursor;

	public Authentications(NodeContext node, MembershipTable table, Consumer<Member> question) {
		this.node = node;
		this.table = table;
		this.question = question;
		this.timer = node.timer(Timer.Kind.AUTHENTICATION, this::onTimer);
		this.isRequired = node.config().sslContext().isPresent();
	}

	/** Records that a frame has arrived from an instance. */
	public void onFrame(long sender, int startId) {
		int slot = this.isRequired ? this.table.slotOf(sender) : MembershipTable.NO_SLOT;
		if (slot != MembershipTable.NO_SLOT && this.table.startId(slot) == startId && isMissing(slot)) {
			this.instances.put(sender, startId);
			this.table.touch();
			Member member = this.table.member(slot);
			this.node.effects().emit(new MemberEvent.Updated(member, this.table.incarnation(slot), member));
		}
	}

	private boolean isMissing(int slot) {
		return slot != MembershipTable.SELF && this.table.isUsed(slot) && this.table.isLive(slot)
				&& !Objects.equals(this.instances.get(this.table.id(slot)), this.table.startId(slot))
				&& !Collections.disjoint(this.table.member(slot).metadata().keySet(), CALLED_WITH);
	}

	/** Returns the instances of services that still have to show their certificates. */
	public Set<NodeId> missing() {
		return this.isRequired ? IntStream.range(0, this.table.slots())
			.filter(this::isMissing)
			.mapToObj((slot) -> this.table.member(slot).id())
			.collect(Collectors.toCollection(TreeSet::new)) : Set.of();
	}

	public void onViewChanged(long nowNanos) {
		if (this.isRequired && this.node.lifecycle().isTakingPart()) {
			this.timer.armBy(nowNanos + TICK_NANOS);
		}
	}

	private void onTimer(long nowNanos) {
		this.instances.keySet().removeIf((id) -> {
			int slot = this.table.slotOf(id);
			return slot == MembershipTable.NO_SLOT || !this.table.isLive(slot);
		});
		this.askedNanos.values().removeIf((asked) -> nowNanos - asked >= RETRY_NANOS);
		int questions = 0;
		for (int left = this.table.slots(); left > 0 && questions < QUESTIONS_PER_TICK; left--) {
			this.cursor = (this.cursor + 1) % this.table.slots();
			if (isMissing(this.cursor)) {
				onViewChanged(nowNanos);
				if (this.askedNanos.putIfAbsent(this.table.id(this.cursor), nowNanos) == null) {
					questions++;
					this.question.accept(this.table.member(this.cursor));
				}
			}
		}
	}

}
