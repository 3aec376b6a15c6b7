package billing;

import java.time.Instant;

import io.gossip.boot.ClusterScheduled;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The two jobs of the guide, and two controls that each lack one of its precautions. */
@Component
class Jobs {

	private final JobRuns jobRuns;

	private final Work work;

	Jobs(JobRuns jobRuns, Work work) {
		this.jobRuns = jobRuns;
		this.work = work;
	}

	// docs: void bill(

	// docs: void remind(

	@ClusterScheduled(name = "unclaimed", cron = "${cron}")
	public void withoutAClaim(Instant time) throws Exception {
		this.work.perform("unclaimed", time);
	}

	@ClusterScheduled(name = "careless", cron = "${cron}")
	@Transactional
	public void withoutRollbackFor(Instant time) throws Exception {
		if (this.jobRuns.claim("careless", time)) {
			this.work.perform("careless", time);
		}
	}

	private void billEverythingDueBy(Instant time) throws InterruptedException {
		this.work.perform("billing", time);
	}

	private void mailRemindersDueBy(Instant time) throws InterruptedException {
		this.work.perform("reminders", time);
	}

}
