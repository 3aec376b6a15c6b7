package io.gossip.internal.protocol.engine;

import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.DeadlineHeap;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.Lifecycle;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.Timers;
import io.gossip.internal.protocol.antientropy.Sync;
import io.gossip.internal.protocol.antientropy.SyncSchedule;
import io.gossip.internal.protocol.broadcast.Broadcasts;
import io.gossip.internal.protocol.broadcast.UserMessages;
import io.gossip.internal.protocol.claim.ClaimValidator;
import io.gossip.internal.protocol.claim.DuplicateNode;
import io.gossip.internal.protocol.claim.HeldMembers;
import io.gossip.internal.protocol.claim.InboundClaims;
import io.gossip.internal.protocol.claim.InboundPacket;
import io.gossip.internal.protocol.claim.MemberStates;
import io.gossip.internal.protocol.claim.RecordClaims;
import io.gossip.internal.protocol.claim.Retention;
import io.gossip.internal.protocol.claim.SelfClaims;
import io.gossip.internal.protocol.claim.SelfRecord;
import io.gossip.internal.protocol.claim.StateClaims;
import io.gossip.internal.protocol.gauges.SharedReadings;
import io.gossip.internal.protocol.join.AddressChange;
import io.gossip.internal.protocol.join.Healing;
import io.gossip.internal.protocol.join.Isolation;
import io.gossip.internal.protocol.join.JoinProtocol;
import io.gossip.internal.protocol.join.LeaveProtocol;
import io.gossip.internal.protocol.join.SeedSchedule;
import io.gossip.internal.protocol.join.SnapshotServer;
import io.gossip.internal.protocol.membership.Divergence;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;
import io.gossip.internal.protocol.membership.Tombstones;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.peer.RandomMembers;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.probe.AddressCheck;
import io.gossip.internal.protocol.probe.ConnectionChecks;
import io.gossip.internal.protocol.probe.CrashWatch;
import io.gossip.internal.protocol.probe.FailureDetector;
import io.gossip.internal.protocol.probe.Heartbeats;
import io.gossip.internal.protocol.probe.LocalHealth;
import io.gossip.internal.protocol.probe.OverloadDetector;
import io.gossip.internal.protocol.probe.PathChecks;
import io.gossip.internal.protocol.probe.ProbeActions;
import io.gossip.internal.protocol.probe.ProbeHelper;
import io.gossip.internal.protocol.probe.ProberPhases;
import io.gossip.internal.protocol.probe.RoundTripTimes;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.Dissemination;
import io.gossip.internal.protocol.send.MemberMessages;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.PeerExchange;
import io.gossip.internal.protocol.send.PeerVersions;
import io.gossip.internal.protocol.send.Tunnels;
import io.gossip.internal.protocol.send.Updates;
import io.gossip.internal.protocol.suspicion.AnnouncedPauses;
import io.gossip.internal.protocol.suspicion.FlapDamping;
import io.gossip.internal.protocol.suspicion.MemberDeadlines;
import io.gossip.internal.protocol.suspicion.SuspicionTracker;
import io.gossip.internal.protocol.suspicion.ToleratedPauses;
import io.gossip.internal.protocol.values.ValueSync;
import io.gossip.internal.protocol.values.Values;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.zone.ExpiredZones;
import io.gossip.internal.protocol.zone.ZoneFailureDetector;
import io.gossip.internal.protocol.zone.ZoneLastHeard;
import io.gossip.internal.protocol.zone.ZoneProbes;

/**
 * Creates all parts of a node and connects them. A part may only call parts on lower
 * layers, which ARCHITECTURE.md lists. If a part must report something to a higher layer,
 * it calls this class, which passes the report on.
 */
class EngineParts implements ProbeActions {

	final NodeContext node;

	final MembershipTable table;

	final UnreachableZones unreachableZones;

	final Suspicions suspicions;

	final Divergence divergence;

	final ByteBudgets budgets;

	final Updates updates;

	final Broadcasts broadcasts;

	final Tunnels tunnels;

	final PeerVersions versions;

	final Outbox outbox;

	final LocalHealth health;

	final OverloadDetector overload;

	final MemberTimes times;

	final PeerExchange peers;

	final RoundTripTimes roundTrips;

	final FailureDetector detector;

	final CrashWatch crashes;

	final ProberPhases phases;

	final ProbeHelper helper;

	final Heartbeats heartbeats;

	final PathChecks paths;

	final ConnectionChecks connections;

	final AddressCheck addressCheck;

	final Sync sync;

	final SyncSchedule syncs;

	final SelfRecord self;

	final DuplicateNode duplicate;

	final InboundPacket packet;

	final MemberStates states;

	final StateClaims stateClaims;

	final SelfClaims selfClaims;

	final InboundClaims claims;

	final AnnouncedPauses pauses;

	private final FlapDamping damping = new FlapDamping();

	final ZoneProbes zoneProbes;

	final ZoneFailureDetector zones;

	final JoinProtocol join;

	final SnapshotServer snapshots;

	final LeaveProtocol leave;

	final AddressChange move;

	final Healing healing;

	final SeedSchedule seeds;

	final Isolation isolation;

	final Dissemination dissemination;

	final UserMessages messages;

	final Values values;

	final ValueSync valueSync;

	final SharedReadings readings;

	@SuppressWarnings("this-escape")
	EngineParts(EngineSetup setup) {
		GossipConfig config = setup.config();
		int zoneSequence = setup.random().nextInt();
		int probeSequence = setup.random().nextInt();
		int joinSequence = setup.random().nextInt();
		int refutationSequence = setup.random().nextInt();
		this.node = node(setup);
		MembershipState membership = membership(setup);
		this.table = membership.table();
		this.times = membership.times();
		this.divergence = new Divergence(config.get(Settings.PROBE_INTERVAL).toNanos());
		this.unreachableZones = membership.zones();
		this.suspicions = membership.suspicions();
		RandomMembers randomMembers = new RandomMembers(this.table, this::isGossipTarget, setup.random());
		RingNeighbours rings = rings();
		this.budgets = new ByteBudgets(config, setup.counters(), this.node.lifecycle());
		PacketEncoder encoder = new PacketEncoder(setup.scratch(), this.node.clusterId());
		MemberMessages members = new MemberMessages(membership, encoder);
		this.updates = new Updates(this.node, this.table, members, this.budgets);
		this.tunnels = new Tunnels(this.table, config.sslContext().isPresent());
		this.versions = new PeerVersions(setup.versions(), this.table);
		this.outbox = outbox(encoder, members);
		this.broadcasts = new Broadcasts(this.node, this.outbox, this.budgets);
		this.peers = new PeerExchange(this.node, membership, randomMembers, this.budgets, this.outbox,
				refutationSequence);
		this.overload = new OverloadDetector(config);
		this.health = new LocalHealth(config.get(AdvancedSettings.MAX_LOCAL_HEALTH));
		this.roundTrips = new RoundTripTimes(config.get(AdvancedSettings.PROBE_TIMEOUT).toNanos());
		this.detector = detector(randomMembers, rings, probeSequence);
		this.dissemination = dissemination(randomMembers, rings);
		this.crashes = new CrashWatch(this.node, this.table, rings, this.detector, this.outbox);
		this.phases = new ProberPhases(config.get(Settings.PROBE_INTERVAL).toNanos());
		this.helper = new ProbeHelper(this.node, this.table, this.detector, this.peers, this.outbox);
		this.heartbeats = new Heartbeats(this.table, this.peers, ~refutationSequence);
		this.paths = new PathChecks(this.node, this.table, this.tunnels, this.outbox, joinSequence);
		this.connections = connections(membership, refutationSequence);
		this.addressCheck = addressCheck(randomMembers, zoneSequence);
		this.sync = new Sync(this.node, membership, this.budgets, this.outbox, setup.address());
		this.syncs = syncs(randomMembers);
		this.messages = new UserMessages(this.node, this.table, this.broadcasts, this.outbox);
		this.values = new Values(this.node, this::name, this.budgets, this.outbox);
		this.valueSync = new ValueSync(this.node, this.table, this.values, this.outbox);
		this.readings = new SharedReadings(this.table, this.outbox);
		this.self = self(membership, setup);
		this.duplicate = new DuplicateNode(this.node, this.self, this.outbox);
		this.pauses = new AnnouncedPauses(this.node, this.table, this.budgets, this.outbox);
		this.packet = new InboundPacket(this.node, membership, this.roundTrips, setup.address());
		DeadlineHeap heap = new DeadlineHeap(1);
		MemberDeadlines deadlines = deadlines(heap);
		ToleratedPauses tolerated = new ToleratedPauses(membership, this.pauses);
		SuspicionTracker tracker = tracker(membership, tolerated, deadlines);
		Retention retention = retention(membership, heap, deadlines, tracker);
		this.states = new MemberStates(this.node, membership, randomMembers, rings, this.updates, deadlines, tracker,
				retention, tolerated);
		this.stateClaims = stateClaims(membership, this.damping, deadlines, tracker, retention);
		HeldMembers held = new HeldMembers(this.node, membership, this.states);
		this.selfClaims = selfClaims();
		this.claims = claims(membership, setup.interner(), held, retention);
		ZoneLastHeard lastHeard = new ZoneLastHeard(this.unreachableZones);
		Timer zoneTimer = this.node.timer(Timer.Kind.ZONES, this::onZonesTimer);
		this.zoneProbes = new ZoneProbes(this.node, membership, lastHeard, this.peers, zoneTimer, zoneSequence);
		this.zones = zones(membership, rings, held, lastHeard, zoneTimer);
		this.join = new JoinProtocol(this.node, this.table, randomMembers, this.self, this.outbox, joinSequence);
		this.snapshots = snapshots(randomMembers);
		this.leave = leave(membership, randomMembers);
		this.move = new AddressChange(this.node, this.table, this.self, this.outbox, this.addressCheck);
		this.healing = new Healing(this.node, membership, this.states, this.peers);
		this.seeds = new SeedSchedule(this.node, membership, this.join, this.peers);
		this.isolation = new Isolation(this.node, membership, this.states, this.peers, this.detector);
	}

	private void forgetZone(int zone) {
		this.zones.forget(zone);
		this.roundTrips.forget(zone);
	}

	private FailureDetector detector(RandomMembers randomMembers, RingNeighbours rings, int firstSequence) {
		return new FailureDetector(this.node.config(), this.table, randomMembers, rings, this.health, this.roundTrips,
				firstSequence, this, this.node.counters());
	}

	private ConnectionChecks connections(MembershipState membership, int sequence) {
		return new ConnectionChecks(this.node, membership, this.outbox, this.detector, this, sequence);
	}

	private SelfClaims selfClaims() {
		return new SelfClaims(this.node, this.packet, this.self, this.duplicate, this.peers, this.syncs);
	}

	private Dissemination dissemination(RandomMembers randomMembers, RingNeighbours rings) {
		return new Dissemination(this.node, this.table, randomMembers, rings, this.updates, this.outbox,
				this.detector::isSlow);
	}

	private AddressCheck addressCheck(RandomMembers randomMembers, int firstSequence) {
		return new AddressCheck(this.node, this.table, randomMembers, this.outbox, this.paths, firstSequence);
	}

	private SnapshotServer snapshots(RandomMembers randomMembers) {
		return new SnapshotServer(this.node, this.table, randomMembers, this.budgets, this.outbox, this.syncs,
				this.valueSync::sendAll, this.join);
	}

	private SyncSchedule syncs(RandomMembers randomMembers) {
		return new SyncSchedule(this.node, this.table, this.divergence, randomMembers, this.sync);
	}

	private MemberDeadlines deadlines(DeadlineHeap heap) {
		return new MemberDeadlines(heap, this.node.timer(Timer.Kind.MEMBERS, this::onMembersTimer));
	}

	private SuspicionTracker tracker(MembershipState membership, ToleratedPauses tolerated, MemberDeadlines deadlines) {
		return new SuspicionTracker(this.node, membership, tolerated, this.damping, deadlines, this.detector,
				this.peers);
	}

	private Retention retention(MembershipState membership, DeadlineHeap heap, MemberDeadlines deadlines,
			SuspicionTracker tracker) {
		return new Retention(this.node, membership, new Tombstones(this.table, heap), deadlines, tracker, this.updates,
				this.peers);
	}

	private LeaveProtocol leave(MembershipState membership, RandomMembers randomMembers) {
		return new LeaveProtocol(this.node, membership, randomMembers, this.self, this.outbox, this.valueSync::sendAll);
	}

	private ZoneFailureDetector zones(MembershipState membership, RingNeighbours rings, HeldMembers held,
			ZoneLastHeard lastHeard, Timer timer) {
		this.table.zones().onRelease(this::forgetZone);
		ExpiredZones expired = new ExpiredZones(this.node, membership, this.states, this.peers, timer);
		return new ZoneFailureDetector(this.node, membership, lastHeard, this.zoneProbes, expired, held, rings,
				this.detector, this.syncs, timer);
	}

	private InboundClaims claims(MembershipState membership, MemberInterner interner, HeldMembers held,
			Retention retention) {
		ClaimValidator validator = new ClaimValidator(this.node, membership, this.packet, this.stateClaims, held,
				this.peers, this.detector, this.sync);
		RecordClaims records = new RecordClaims(this.node, membership, interner, this.stateClaims, this.states,
				retention, this.updates, this.budgets);
		return new InboundClaims(this.node, this.table, this.packet, validator, this.selfClaims, this.stateClaims,
				records, retention, this.peers, this::onReferral);
	}

	private RingNeighbours rings() {
		return new RingNeighbours(this.table, this::isGossipTarget, this.node.selfId(),
				this.node.config().get(AdvancedSettings.EAGER_FANOUT), FailureDetector.OBSERVER_RINGS);
	}

	private static NodeContext node(EngineSetup setup) {
		Timers timers = new Timers();
		return new NodeContext(setup.config(), setup.id().value(), setup.startId(),
				PacketHeader.clusterIdOf(setup.config().get(Settings.CLUSTER)), setup.random(), setup.effects(),
				setup.counters(), timers, new Lifecycle(timers), setup.encryptsDatagrams());
	}

	private static MembershipState membership(EngineSetup setup) {
		MembershipTable table = new MembershipTable(16);
		return new MembershipState(table, new MemberTimes(table), new UnreachableZones(table),
				new Suspicions(setup.config().get(AdvancedSettings.MAX_SUSPICIONS)));
	}

	/**
	 * Creates the part that sends packets. Tests override this method to plant a bug, and
	 * check that the simulator detects it.
	 */
	Outbox outbox(PacketEncoder encoder, MemberMessages members) {
		return new Outbox(this.node, this.table, this.updates, this.budgets, encoder, members, this.tunnels,
				this.versions);
	}

	/** Creates the record of this node. Tests override this method to plant a bug. */
	SelfRecord self(MembershipState membership, EngineSetup setup) {
		return new SelfRecord(this.node, membership, this.updates, this.health, this.overload, setup.name(),
				setup.address(), setup.versions());
	}

	/**
	 * Creates the part that handles claims about the states of members. Tests override
	 * this method to plant a bug.
	 */
	StateClaims stateClaims(MembershipState membership, FlapDamping damping, MemberDeadlines deadlines,
			SuspicionTracker tracker, Retention retention) {
		return new StateClaims(this.node, membership, damping, deadlines, tracker, retention, this.states, this.updates,
				this.detector);
	}

	/**
	 * Returns whether to send a member packets that only contain updates. A suspect gets
	 * none: if it is alive but slow, they would make it slower. Members of unreachable
	 * zones get none either. All of them get the updates with pings, or later by a sync,
	 * which compares member tables.
	 */
	private boolean isGossipTarget(int slot) {
		return this.table.state(slot) != MemberState.SUSPECT && this.unreachableZones.isReachable(slot);
	}

	/**
	 * Handles a pause of this process. Because this node may have missed answers and
	 * refutations, it ends its probes without accusing anybody and gives suspects more
	 * time.
	 */
	void onStall(long nowNanos, long stallNanos) {
		this.node.lifecycle().stalled(nowNanos);
		this.node.counters().recordStall(stallNanos);
		this.node.report(new Finding.Stalled(stallNanos));
		this.detector.voidRounds();
		this.zoneProbes.onStall();
		this.divergence.onStall(nowNanos);
		this.snapshots.onStall(nowNanos, stallNanos);
		this.stateClaims.extendSuspicions(stallNanos);
	}

	private String name() {
		return this.self.member().name();
	}

	private void onMembersTimer(long nowNanos) {
		this.stateClaims.onTimer(nowNanos);
	}

	private void onZonesTimer(long nowNanos) {
		this.zones.onTimer(nowNanos);
	}

	private void onReferral(long id) {
		this.join.onReferral(id);
	}

	@Override
	public void sendPing(long nowNanos, int slot, int sequence, int ring) {
		this.peers.sendPing(nowNanos, slot, sequence, ring);
	}

	@Override
	public void sendConnectionPing(long nowNanos, int slot, int sequence) {
		this.outbox.beginFrame(this.table.id(slot)).ping(sequence);
		this.outbox.sendFrame(this.table.member(slot).address(), TrafficClass.PROBE);
	}

	@Override
	public void sendPingRequest(long nowNanos, int helperSlot, int sequence, long target, int budgetMillis) {
		this.outbox.begin(this.table.id(helperSlot)).pingRequest(sequence, target, budgetMillis);
		this.outbox.sendProbe(nowNanos, this.table.member(helperSlot).address(), this.table.id(helperSlot));
	}

	@Override
	public boolean hasHeardSince(long nowNanos, int slot, long sinceNanos) {
		return nowNanos - this.times.heardAgoNanos(nowNanos, slot) - sinceNanos > 0;
	}

	@Override
	public boolean isTunneled(int slot) {
		return this.tunnels.isOpen(this.table.id(slot));
	}

	@Override
	public boolean isZoneReachable(int slot) {
		return this.unreachableZones.isReachable(slot);
	}

	@Override
	public boolean isNeverHeard(long nowNanos, int slot) {
		return this.times.isNeverHeard(nowNanos, slot);
	}

	@Override
	public void onUnanswered(long nowNanos, int slot) {
		this.zones.onUnanswered(nowNanos, slot);
		this.paths.onUnanswered(slot);
	}

	@Override
	public boolean trustsSilenceSince(long sinceNanos) {
		return !this.peers.hasOthersToAsk() || (this.times.hasHeardSince(sinceNanos) && !this.overload.isTooLong());
	}

	@Override
	public int timeoutMultiplier(long nowNanos, int slot) {
		return this.stateClaims.timeoutMultiplier(nowNanos, slot);
	}

	@Override
	public void confirm(long nowNanos, int slot, long helper) {
		this.stateClaims.accuse(nowNanos, slot, helper);
	}

	@Override
	public void accuse(long nowNanos, int slot, long silentSinceNanos, boolean hasCrashed) {
		this.stateClaims.accuse(nowNanos, slot, this.table.incarnation(slot), this.node.selfId(), nowNanos,
				silentSinceNanos, hasCrashed);
	}

}
