package io.gossip.internal.feature.ownership;

import java.util.concurrent.TimeUnit;

import io.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * What this node remembers about its exchange of reports with one <em>peer</em>. A peer
 * is one start of another member, which is an instance of this node's service or one of
 * its {@linkplain JobRecordBackups backups}. {@link Peers} describes the exchange, and
 * updates the fields.
 *
 * <p>
 * {@link #heardVersion} is a version of the peer's reports. All other versions refer to
 * this node's counter. {@link #metVersion} is the version at which this node met the
 * peer. Three versions never decrease: {@link #metVersion} is at most
 * {@link #fullVersion}, which is at most {@link #dueVersion}. The peer's answers set
 * {@link #confirmedVersion}, whose position gives the state:
 * <ul>
 * <li>Below {@link #fullVersion}, the peer is <em>behind</em>, and gets full
 * reports.</li>
 * <li>From there to below {@link #dueVersion}, it is still behind, but gets only the job
 * records that this node has written since the confirmed version.</li>
 * <li>From {@link #dueVersion} on, it is up to date, until this node raises that
 * version.</li>
 * </ul>
 *
 * <p>
 * A peer that is behind is also <em>silent</em> once two reports in a row are unanswered.
 * {@link #forgedVersion} is outside this order. It is 0 unless the peer confirms a
 * version that was never sent.
 */
final class Peer {

	/**
	 * How long this node waits for the first answer of a member that takes no part. Such
	 * a member holds nothing, but it may have records, or be just about to take part.
	 */
	private static final long FIRST_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	/** How often an ownership state is repeated, so that a forged one does not last. */
	private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

	final boolean isBackup;

	/**
	 * The version at which this node met the peer. The peer need not confirm that this
	 * node became a candidate before that version, because a new peer asks this node
	 * before it takes any key.
	 */
	final long metVersion;

	private final long metNanos;

	Member member;

	/** The peer's last ownership state, or null before its first report. */
	@Nullable OwnershipState heard;

	/** The version of the peer's last report that this node has applied. */
	long heardVersion;

	/** This node's current ownership state for the peer. */
	OwnershipState told = OwnershipState.NONE;

	/**
	 * Until it has confirmed this version, the peer gets the ownership state and all
	 * records.
	 */
	long fullVersion;

	/** The version that the peer has to confirm. */
	long dueVersion;

	/**
	 * The version of this node's last report that the peer has applied. It can decrease
	 * if the peer has forgotten this node.
	 */
	long confirmedVersion;

	/**
	 * A version that the peer has just confirmed although this node never sent it, or 0.
	 */
	long forgedVersion;

	/** The number of reports since the last confirmation. */
	int unanswered;

	long sentNanos;

	/** When the last report with the ownership state was sent. */
	long fullSentNanos;

	/** Whether the peer is waiting for a confirmation from this node. */
	boolean wantsReply;

	/** The member through which reports also travel, or null if the direct way works. */
	@Nullable Member relay;

	/** When the settling time ends, once the peer has gone without confirming. */
	long settledNanos;

	Peer(Member member, boolean isBackup, long nowNanos, long version) {
		this.member = member;
		this.isBackup = isBackup;
		this.metNanos = nowNanos;
		this.metVersion = version;
		this.fullVersion = version;
		this.dueVersion = version;
	}

	boolean is(Member other) {
		return this.member.equals(other) && this.member.startId() == other.startId();
	}

	OwnershipState ownershipState() {
		return (this.heard != null) ? this.heard : OwnershipState.NONE;
	}

	/** Returns whether the peer uses ownership, so that it may hold or want keys. */
	boolean takesPart() {
		return !this.isBackup && (Role.of(this.member).takesPart() || !ownershipState().scopes().isEmpty());
	}

	/** Returns whether this node must wait for the peer's confirmation. */
	boolean isAwaited(long nowNanos) {
		return takesPart() || (this.heard == null && nowNanos - this.metNanos < FIRST_ANSWER_NANOS);
	}

	boolean isBehind() {
		return this.confirmedVersion < this.dueVersion;
	}

	boolean isRefreshDue(long nowNanos) {
		return takesPart() && !isBehind() && nowNanos - this.fullSentNanos >= REFRESH_NANOS;
	}

	/** Returns whether a report had to be repeated, and there still is no answer. */
	boolean isSilent() {
		return isBehind() && this.unanswered > 1;
	}

	/**
	 * Returns whether to send or repeat a report now. While a report is unanswered,
	 * further changes wait for its repetition, so that they travel together.
	 */
	boolean isReportDue(long nowNanos) {
		int doublings = Math.min(this.unanswered - 1, takesPart() ? 2 : 7);
		return isBehind() && (this.unanswered == 0 || nowNanos - this.sentNanos >= RETRY_NANOS << doublings);
	}

}
