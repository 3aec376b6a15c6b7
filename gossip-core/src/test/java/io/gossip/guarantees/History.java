package io.gossip.guarantees;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.gossip.simulator.Simulation;
import org.jspecify.annotations.Nullable;

/** What has happened in an experiment: a timeline for people, and facts for checks. */
final class History {

	private static final int LINES_SHOWN = 250;

	private final Simulation world;

	private final List<String> timeline = new ArrayList<>();

	private final Map<Kind, List<Episode>> episodes = new EnumMap<>(Kind.class);

	History(Simulation world) {
		this.world = world;
	}

	void log(Object subject, String what) {
		this.timeline
			.add(String.format(Locale.ROOT, "%9.3f s  %-16s %s", this.world.now().toMillis() / 1000.0, subject, what));
	}

	/** Records the beginning of something that lasts until its episode is ended. */
	Episode begin(Kind kind, @Nullable Instance instance) {
		Episode episode = new Episode(instance, this.world.now());
		this.episodes.computeIfAbsent(kind, (absent) -> new ArrayList<>()).add(episode);
		return episode;
	}

	void record(Kind kind, Instance instance) {
		begin(kind, instance).end();
	}

	/** Returns the episodes of a kind that go on, or have ended within a given time. */
	Stream<Episode> recent(Kind kind, Duration within) {
		Duration since = this.world.now().minus(within);
		return this.episodes.getOrDefault(kind, List.of())
			.stream()
			.filter((episode) -> episode.end == null || episode.end.compareTo(since) >= 0);
	}

	boolean isRecent(Kind kind, Duration within) {
		return recent(kind, within).findAny().isPresent();
	}

	boolean isRecent(Kind kind, Instance instance, Duration within) {
		return recent(kind, within).anyMatch((episode) -> episode.instance == instance);
	}

	List<String> timeline() {
		return this.timeline;
	}

	@Override
	public String toString() {
		int shown = Integer.getInteger("guarantees.lines", LINES_SHOWN);
		return String.join("\n",
				this.timeline.subList(Math.max(0, this.timeline.size() - shown), this.timeline.size()));
	}

	enum Kind {

		/** An instance has joined, or has become ready. */
		ARRIVAL,

		/** An instance has joined, and no other of its service can vouch for its view. */
		FIRST_ARRIVAL,

		/**
		 * An instance has become the first member of a cluster, which remembers no job.
		 */
		ALONE,

		/** An instance begins to shut down, or is no longer ready. */
		RELEASE,

		/** An instance has become a member of a cluster that has only just started. */
		FOUNDING,

		/**
		 * After a start that reached no seed, the running instances form several
		 * clusters.
		 */
		SPLIT,

		/** A listener is stopping the work on a key. */
		STOPPING_WORK,

		/** A shutdown has stopped waiting for jobs and listeners. */
		GIVING_UP,

		CRASH, PAUSE, PARTITION, PARTIAL_PARTITION

	}

	final class Episode {

		private final @Nullable Instance instance;

		private final Duration start;

		private @Nullable Duration end;

		private Episode(@Nullable Instance instance, Duration start) {
			this.instance = instance;
			this.start = start;
		}

		@Nullable Instance instance() {
			return this.instance;
		}

		Duration start() {
			return this.start;
		}

		Duration length() {
			return ((this.end != null) ? this.end : History.this.world.now()).minus(this.start);
		}

		void end() {
			this.end = (this.end != null) ? this.end : History.this.world.now();
		}

	}

}
