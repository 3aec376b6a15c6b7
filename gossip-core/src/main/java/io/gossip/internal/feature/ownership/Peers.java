package io.gossip.internal.feature.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.feature.jobs.JobRecord;
import io.gossip.internal.feature.jobs.JobRecordTable;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges reports with this node's <em>peers</em>, which are the other instances of its
 * service and the backups of its job records. A <em>report</em> carries job records and,
 * if it is a full report and not for a backup, the {@link OwnershipState}, which says
 * what keys the sender wants and holds. A node <em>takes part</em> if it uses ownership
 * or jobs, and then repeats its reports until they are confirmed. Any other node only
 * answers. Only the node thread calls the methods.
 *
 * <p>
 * One counter gives a <em>version</em> to each report and to each change that needs a
 * confirmation. A peer that confirms a version has therefore received every earlier
 * change that was meant for it. {@link Peer} gives the order of the versions. For
 * example:
 * <ol>
 * <li>The peer has confirmed version 5. This node's ownership state changes, so the
 * peer's full and due versions become 8.</li>
 * <li>This node sends report 9, whose <em>base</em> is the confirmed version, 5. As the
 * base is below the full version, the report is <em>full</em>: it has the ownership state
 * and all records. Otherwise it would have only the records written since 5.</li>
 * <li>The peer applies the report, and answers with a report that confirms 9. It would
 * take only the job records from a report that was overtaken, or whose base it has not
 * reached. In both cases, its answer confirms the version that it really has, which
 * becomes the next base.</li>
 * </ol>
 *
 * <p>
 * A peer is in one of three states:
 * <ul>
 * <li><em>Present</em>, from when this node finds it in the view or gets its report. Only
 * present peers are sent reports.</li>
 * <li><em>Gone</em>, when it is no longer a live member in a reachable zone, but may
 * still hold keys. For {@code ownership.settling-time}, plus any lease of a quorum, it
 * blocks {@link #haveConfirmed} and {@link #respectedVersion} for the versions that it
 * has not confirmed. It also remains an {@link Assignment.Rival}, so this node is not
 * granted the keys that the peer may hold. If the same start of the member returns in
 * that time, it is present again with its versions.</li>
 * <li>Forgotten, after the settling time. A peer that cannot hold keys skips the gone
 * state, and so does a member that is no longer a backup.</li>
 * </ul>
 */
final class Peers {

	/** After this many reports without an answer, the next ones also try a relay. */
	private static final int DIRECT_ATTEMPTS = 2;

	private final OwnershipNode node;

	private final ReportChannel channel;

	private final JobRecordTable recordTable;

	private final String service;

	private final long takeoverNanos;

	private final boolean hasQuorum;

	private final Map<NodeId, Peer> present = new TreeMap<>();

	/** The peers that have gone without confirming, until their settling time is over. */
	private final List<Peer> gone = new ArrayList<>();

	/** The version at which this node last wrote the record of each job. */
	private final Map<String, Long> written = new TreeMap<>();

	/**
	 * The present and gone peers that take part. The set is replaced only when its
	 * content changes, which makes comparisons cheap.
	 */
	private Set<NodeId> roster = Set.of();

	private long version;

	Peers(OwnershipNode node, ReportChannel channel, JobRecordTable recordTable, String service, GossipConfig config) {
		this.node = node;
		this.channel = channel;
		this.recordTable = recordTable;
		this.service = service;
		this.takeoverNanos = OwnershipEligibility.takeoverNanos(config);
		this.hasQuorum = config.get(Settings.QUORUM) > 1;
	}

	boolean isEmpty() {
		return this.present.isEmpty() && this.gone.isEmpty();
	}

	/**
	 * Updates the peers from the current view.
	 * @param takesPart whether to contact all instances of the service
	 * @param hasJobs whether to contact its backups too
	 */
	void scan(long nowNanos, boolean takesPart, boolean hasJobs) {
		ClusterView view = this.node.view();
		List<Member> backups = hasJobs ? JobRecordBackups.of(view, this.service) : List.of();
		for (Peer peer : List.copyOf(this.present.values())) {
			MemberStatus status = view.find(peer.member.id()).filter((each) -> peer.is(each.member())).orElse(null);
			if (status != null) {
				peer.member = status.member();
			}
			if (status == null || !status.state().isLive() || !isReachable(peer.member)
					|| (peer.isBackup && !backups.contains(peer.member))) {
				onGone(nowNanos, peer, (status != null) ? status.state() : null);
			}
		}
		if (takesPart) {
			Stream
				.concat(view.membersOf(this.service).stream().map(MemberStatus::member).filter(this::isInstance),
						backups.stream())
				.filter(this::isReachable)
				.forEach((member) -> meet(nowNanos, member));
		}
	}

	private boolean isInstance(Member member) {
		return !member.equals(this.node.self()) && KeyOwner.serviceOf(member).equals(this.service);
	}

	private boolean isReachable(Member member) {
		return !this.node.view().unreachableZones().contains(member.zone());
	}

	private void onGone(long nowNanos, Peer peer, @Nullable MemberState state) {
		this.present.remove(peer.member.id());
		// Behind a partition, a peer can become a candidate for as long as its lease
		// lasts.
		boolean mayHaveLease = this.hasQuorum && state != null && state != MemberState.LEFT;
		if (peer.takesPart() && (peer.heard == null || peer.heard.mayHoldKeys() || mayHaveLease)) {
			peer.settledNanos = nowNanos + this.takeoverNanos;
			this.gone.add(peer);
			// Its last records may have reached this node, but not its successor.
			this.present.values().forEach(this::tellEverything);
		}
	}

	private Peer meet(long nowNanos, Member member) {
		return this.present.computeIfAbsent(member.id(), (absent) -> {
			Peer peer = this.gone.stream()
				.filter((each) -> each.is(member))
				.findFirst()
				.orElseGet(() -> new Peer(member, !isInstance(member), nowNanos, nextVersion()));
			this.gone.remove(peer);
			peer.member = member;
			peer.unanswered = 0;
			return peer;
		});
	}

	/** Makes the reports to a peer full until it confirms one of them. */
	private void tellEverything(Peer peer) {
		peer.fullVersion = nextVersion();
		peer.dueVersion = peer.fullVersion;
	}

	/** Forgets the peers whose settling time is over. */
	void settle(long nowNanos) {
		this.gone.removeIf((peer) -> nowNanos - peer.settledNanos >= 0);
	}

	/** Returns a new version, which is higher than that of every report sent so far. */
	long nextVersion() {
		return ++this.version;
	}

	/**
	 * Requests a fresh confirmation from every peer, and returns the version for it. A
	 * gone peer gets the request when it returns.
	 */
	long askAll() {
		long asked = nextVersion();
		all().forEach((peer) -> peer.dueVersion = asked);
		return asked;
	}

	/** Remembers a record of this node, and returns the version that carries it. */
	long write(JobRecord record) {
		this.recordTable.merge(this.service, record);
		long asked = askAll();
		this.written.put(record.id(), asked);
		return asked;
	}

	/** Applies a report about this node's service, except for its records. */
	void onReport(long nowNanos, ReportChannel.Delivery delivery) {
		Member sender = delivery.sender();
		OwnershipReport report = delivery.report();
		if (!isReachable(sender) || !(isInstance(sender) || this.present.containsKey(sender.id()))) {
			return;
		}
		Peer peer = meet(nowNanos, sender);
		peer.wantsReply |= report.wantsReply();
		peer.relay = delivery.relay();
		// After a forged report with a huge version, all real ones would look old to
		// the peer. A report that names that version as its base replaces it.
		peer.forgedVersion = (report.confirmed() > this.version) ? report.confirmed() : 0;
		if (peer.forgedVersion != 0) {
			tellEverything(peer);
		}
		// Ignore a report that was overtaken, or whose base is unknown because this node
		// had forgotten the sender. The reply tells the sender which base to use.
		if (report.base() > peer.heardVersion
				|| (report.base() < peer.heardVersion && report.version() <= peer.heardVersion)) {
			return;
		}
		peer.heardVersion = report.version();
		peer.heard = (report.ownershipState() != null && !peer.isBackup) ? report.ownershipState()
				: peer.ownershipState();
		if (report.confirmed() != peer.confirmedVersion && report.confirmed() <= this.version) {
			peer.confirmedVersion = report.confirmed();
			peer.unanswered = 0;
		}
	}

	/**
	 * Sends the reports that are due.
	 * @param takesPart whether this node needs confirmations itself
	 * @param recent supplies the keys of others that this node has recently run
	 */
	void report(long nowNanos, OwnershipState own, boolean takesPart, Supplier<Set<Key>> recent) {
		if (own.isEstablished()) {
			updateRoster();
		}
		for (Peer peer : this.present.values()) {
			OwnershipState ownershipState = (takesPart && !peer.isBackup) ? adapt(own, peer, recent)
					: OwnershipState.NONE;
			if (!ownershipState.equals(peer.told) || (takesPart && peer.isRefreshDue(nowNanos))) {
				peer.told = ownershipState;
				tellEverything(peer);
			}
			boolean isDue = takesPart && peer.isReportDue(nowNanos);
			if (isDue && peer.heard == null) {
				this.node.introduceTo(peer.member);
			}
			if (isDue && !peer.wantsReply && peer.unanswered >= DIRECT_ATTEMPTS && peer.takesPart()) {
				peer.relay = chooseRelay(peer);
			}
			if (isDue || peer.wantsReply) {
				send(nowNanos, peer, takesPart && peer.isBehind());
			}
		}
	}

	/**
	 * Returns the ownership state for one peer. A peer in a late first use also gets the
	 * recently run keys, and one that is not established gets the roster if this node is
	 * established.
	 */
	private OwnershipState adapt(OwnershipState own, Peer peer, Supplier<Set<Key>> recent) {
		Set<Key> busy = own.busy();
		if (peer.ownershipState().isFirstUse()) {
			busy = new TreeSet<>(busy);
			busy.addAll(recent.get());
		}
		boolean needsRoster = !peer.ownershipState().scopes().isEmpty() && !peer.ownershipState().isEstablished();
		return own.with(busy, (needsRoster && own.isEstablished()) ? this.roster : Set.of());
	}

	private void updateRoster() {
		Set<NodeId> current = new TreeSet<>();
		all().filter(Peer::takesPart).forEach((peer) -> current.add(peer.member.id()));
		if (!current.equals(this.roster)) {
			this.roster = current;
		}
	}

	private @Nullable Member chooseRelay(Peer peer) {
		List<Member> others = this.node.view()
			.members()
			.stream()
			.filter((member) -> !member.equals(peer.member) && !member.equals(this.node.self()))
			.toList();
		return others.isEmpty() ? null : others.get(peer.unanswered % others.size());
	}

	private void send(long nowNanos, Peer peer, boolean wantsReply) {
		boolean isFull = peer.confirmedVersion < peer.fullVersion;
		List<JobRecord> records = this.recordTable.all(this.service)
			.stream()
			.filter((record) -> isFull || this.written.getOrDefault(record.id(), 0L) > peer.confirmedVersion)
			.toList();
		this.channel.send(peer.member, peer.relay,
				new OwnershipReport(this.service, nextVersion(), Math.max(peer.confirmedVersion, peer.forgedVersion),
						peer.heardVersion, wantsReply, (isFull && !peer.isBackup) ? peer.told : null, records));
		peer.wantsReply = false;
		if (isFull) {
			peer.fullSentNanos = nowNanos;
		}
		if (wantsReply) {
			peer.unanswered++;
			peer.sentNanos = nowNanos;
		}
	}

	private Stream<Peer> all() {
		return Stream.concat(this.present.values().stream(), this.gone.stream());
	}

	/** Returns whether every peer that may hold or want keys has confirmed a version. */
	boolean haveConfirmed(long nowNanos, long asked) {
		return all().noneMatch((peer) -> peer.isAwaited(nowNanos) && peer.confirmedVersion < asked);
	}

	/**
	 * Returns the latest version that every awaited peer has confirmed, or need not
	 * confirm because this node met it later. A candidacy that began by that version can
	 * be acted on.
	 */
	long respectedVersion(long nowNanos) {
		return all().filter((peer) -> peer.isAwaited(nowNanos))
			.mapToLong((peer) -> Math.max(peer.confirmedVersion, peer.metVersion))
			.min()
			.orElse(Long.MAX_VALUE);
	}

	/** Returns whether every peer that answers at all has confirmed a version. */
	boolean haveReceived(long asked) {
		return this.present.values().stream().allMatch((peer) -> peer.confirmedVersion >= asked || peer.isSilent());
	}

	/** Returns whether the peers have everything that they need from this node. */
	boolean areUpToDate() {
		return this.present.values()
			.stream()
			.allMatch((peer) -> !peer.isBehind() || (peer.isSilent() && !peer.takesPart()));
	}

	/** Returns a peer that knows of an instance which this node does not see, or null. */
	@Nullable Member findBetterInformed() {
		return this.present.values()
			.stream()
			.filter((peer) -> peer.ownershipState()
				.roster()
				.stream()
				.anyMatch((id) -> !this.present.containsKey(id) && !id.equals(this.node.self().id())))
			.map((peer) -> peer.member)
			.findFirst()
			.orElse(null);
	}

	boolean isAnyEstablished() {
		return this.present.values().stream().anyMatch((peer) -> peer.ownershipState().isEstablished());
	}

	List<Member> silent() {
		return this.present.values()
			.stream()
			.filter((peer) -> peer.takesPart() && peer.isSilent())
			.map((peer) -> peer.member)
			.toList();
	}

	List<Assignment.Rival> rivals() {
		return all().filter(Peer::takesPart)
			.map((peer) -> new Assignment.Rival(peer.member, peer.ownershipState(), this.gone.contains(peer)))
			.toList();
	}

	/** Returns when the settling time of each peer that has gone is over. */
	LongStream settledNanos() {
		return this.gone.stream().mapToLong((peer) -> peer.settledNanos);
	}

}
