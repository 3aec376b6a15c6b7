package io.gossip.internal.events;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberEvent.Failed;
import io.gossip.MemberEvent.Joined;
import io.gossip.MemberEvent.Left;
import io.gossip.MemberEvent.Recovered;
import io.gossip.MemberEvent.Removed;
import io.gossip.MemberEvent.Suspected;
import io.gossip.MemberEvent.Updated;
import io.gossip.internal.text.Names;
import io.gossip.internal.text.ViewHashes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of membership changes, under the logger {@code io.gossip.membership}. If many
 * members join, leave, fail or recover at the same time, one line names them together. A
 * thousand joins therefore do not fill the log.
 */
public final class MembershipLog {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.membership");

	/** The maximum number of members that one log line names. */
	private static final int MAX_NAMES = 5;

	/**
	 * In a larger cluster, a few names say little, and sorting all for each line is slow.
	 */
	private static final int MAX_LISTED_CLUSTER = 100;

	private final Supplier<ClusterView> view;

	private final Supplier<Member> self;

	private final List<ClusterEvent> together = new ArrayList<>();

	public MembershipLog(Supplier<ClusterView> view, Supplier<Member> self) {
		this.view = view;
		this.self = self;
	}

	/**
	 * Adds an event. It is held back until the next {@link #flush} or an event of another
	 * kind, so that one line can name the members of several events.
	 */
	void add(ClusterEvent event) {
		if (!this.together.isEmpty() && !isAlike(this.together.getFirst(), event)) {
			flush();
		}
		this.together.add(event);
	}

	/** Returns whether an event would be logged, and is thus worth waking a thread. */
	static boolean isEnabledFor(ClusterEvent event) {
		return (event instanceof Failed) ? LOGGER.isWarnEnabled() : LOGGER.isInfoEnabled();
	}

	/** Logs the events that are held back. */
	void flush() {
		if (this.together.isEmpty()) {
			return;
		}
		ClusterEvent first = this.together.getFirst();
		if (this.together.size() == 1) {
			log(first, subjectOf(first).toString());
		}
		else if (first instanceof Joined || first instanceof Removed || first instanceof Recovered) {
			log(first, namesOf(this.together.stream().map(this::subjectOf).toList()));
		}
		else {
			this.together.forEach((event) -> log(event, subjectOf(event).toString()));
		}
		this.together.clear();
	}

	private static boolean isAlike(ClusterEvent one, ClusterEvent other) {
		return (one instanceof Failed first && other instanceof Failed second)
				? first.processEnded() == second.processEnded() : one.getClass() == other.getClass();
	}

	private Member subjectOf(ClusterEvent event) {
		return (event instanceof MemberEvent change) ? change.member() : this.self.get();
	}

	private void log(ClusterEvent event, String who) {
		switch (event) {
			case Joined _ -> LOGGER.info("{} joined. {}", who, members(this.view.get()));
			case Left _ -> LOGGER.info("{} left. {}", who, members(this.view.get()));
			case Failed failed -> LOGGER.warn("{} failed: {}. {}", who, cause(failed), members(this.view.get()));
			case Recovered _ -> LOGGER.info("{} recovered: it was suspected, and answers again", who);
			case Updated updated when updated.isRestart() -> LOGGER.info("{} restarted", who);
			case Suspected _ -> LOGGER.debug("{} is suspected: it does not answer", who);
			default -> LOGGER.debug("{}", event);
		}
	}

	private static String cause(Failed failed) {
		return failed.processEnded() ? "the process has ended without leaving the cluster"
				: "the process has gone silent, so it may be stalled or cut off, or its host may be down";
	}

	/**
	 * Returns the number of members, the names of a few, and the view hash. Nodes with
	 * the same view hash have the same members.
	 */
	public static String members(ClusterView view) {
		String names = (view.size() <= MAX_LISTED_CLUSTER) ? ": " + namesOf(view.members()) : "";
		return ((view.size() == 1) ? "1 member" : view.size() + " members") + names + " (view hash "
				+ ViewHashes.format(view.hash()) + ")";
	}

	/** Returns the first few names of some members, sorted, and counts the others. */
	public static String namesOf(List<Member> members) {
		return Names.list(members.stream().map(Member::name).sorted().toList(), MAX_NAMES);
	}

}
