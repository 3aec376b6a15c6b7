package billing;

import java.time.Instant;

import io.gossip.boot.ClusterScheduled;

import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The control for {@link InvoiceJob}, which lacks its {@code excludes}. */
@Component
class StubbornJob {

	private final JobRuns jobRuns;

	private final Work work;

	StubbornJob(JobRuns jobRuns, Work work) {
		this.jobRuns = jobRuns;
		this.work = work;
	}

	@ClusterScheduled(name = "stubborn", cron = "${retried.cron:-}", timeout = "${retried.timeout:1h}")
	@Retryable(maxRetries = 4, delayString = "100ms")
	@Transactional(rollbackFor = Exception.class)
	public void withoutExcludes(Instant time) throws Exception {
		if (this.jobRuns.claim("stubborn", time)) {
			this.work.perform("stubborn", time);
		}
	}

}
