package io.gossip.boot.endpoint;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.NodePhase;
import io.gossip.boot.endpoint.GossipEndpoint.Action;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.Assert;

/** What the {@link GossipEndpoint} can do to a job. Each action is an audit event. */
final class JobActions {

	private static final Logger LOGGER = LoggerFactory.getLogger(GossipEndpoint.class);

	private final GossipNode node;

	private final ApplicationEventPublisher publisher;

	JobActions(GossipNode node, ApplicationEventPublisher publisher) {
		this.node = node;
		this.publisher = publisher;
	}

	/** Performs an action other than leaving and rejoining. */
	WebEndpointResponse<Object> perform(Action action, @Nullable String job, @Nullable String time,
			@Nullable String user) {
		try {
			Assert.notNull(job, "The body must name the job, as in {\"action\": \"run\", \"job\": \"Reports.send\"}");
			Answers.requireJoined(this.node);
			if (action == Action.RUN) {
				return run(job, (time != null) ? parse(time) : null, user);
			}
			Assert.isNull(time, "Only the action 'run' takes a time. A pause lasts until the job is resumed");
			return setPaused(job, action == Action.PAUSE, user);
		}
		catch (IllegalArgumentException | IllegalStateException | GossipException ex) {
			if (ex instanceof IllegalStateException && this.node.phase() == NodePhase.JOINED) {
				// The state of the job forbids the action, as a pause forbids a run.
				return Answers.of(Answers.STATUS_CONFLICT, Map.of(), ex.getMessage());
			}
			return Answers.failure(ex, Map.of(), () -> audit(action, Objects.requireNonNull(job), time, user));
		}
	}

	private static Instant parse(String time) {
		try {
			return OffsetDateTime.parse(time.strip().replace(' ', 'T')).toInstant();
		}
		catch (DateTimeParseException ex) {
			throw new IllegalArgumentException("The time '" + time + "' must have a date, a time of day and an offset,"
					+ " as in 2026-01-31T03:00:00Z or 2026-01-31T04:00+01:00");
		}
	}

	private WebEndpointResponse<Object> run(String job, @Nullable Instant time, @Nullable String user) {
		ClusterJobs.Receipt receipt = this.node.cluster().jobs().runNow(job, time);
		audit(Action.RUN, job, (time != null) ? time.toString() : null, user);
		return Answers.of(WebEndpointResponse.STATUS_OK,
				Map.of("owner", receipt.owner().name(), "mustWait", receipt.mustWait()), null);
	}

	private WebEndpointResponse<Object> setPaused(String job, boolean isPaused, @Nullable String user) {
		ClusterJobs.PauseResult result = this.node.services().setJobPaused(job, isPaused, user);
		audit(isPaused ? Action.PAUSE : Action.RESUME, job, null, user);
		Map<String, Object> body = new TreeMap<>(Map.of("paused", isPaused, "confirmed", result.isConfirmed()));
		if (result.skippedTime() != null) {
			body.put("skippedTime", result.skippedTime().toString());
		}
		int status = (result.problem() == null) ? WebEndpointResponse.STATUS_OK : Answers.STATUS_ACCEPTED;
		// A script that goes on after any status below 400 relies on the job being
		// stopped.
		return Answers.of((isPaused && !result.isConfirmed()) ? WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE : status,
				body, result.problem());
	}

	private void audit(Action action, String job, @Nullable String time, @Nullable String user) {
		String who = Objects.requireNonNullElse(user, "anonymous");
		String request = (action == Action.RUN) ? "for a run of" : (action == Action.PAUSE) ? "to pause" : "to resume";
		LOGGER.info("The user '{}' has asked {} the job '{}'{} through the endpoint", who, request, job,
				(time != null) ? " for " + time.strip() : "");
		this.publisher.publishEvent(new AuditApplicationEvent(who, "GOSSIP_JOB_" + action,
				(time != null) ? Map.of("job", job, "time", time) : Map.of("job", job)));
	}

}
