package io.gossip.sample;

import java.util.concurrent.TimeUnit;

import io.gossip.GossipCluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * A singleton job: every instance schedules it, but only the owner of its key runs it. If
 * the owner stops or fails, another instance of the service takes over.
 *
 * <p>
 * Ownership is not a lock. A run can be skipped while the key moves, and both sides of a
 * network partition run the job unless {@code gossip.ownership.quorum} is set.
 */
@Component
class ReportJob {

	private static final Logger logger = LoggerFactory.getLogger(ReportJob.class);

	private final GossipCluster cluster;

	ReportJob(GossipCluster cluster) {
		this.cluster = cluster;
	}

	@Scheduled(initialDelay = 15, fixedDelay = 15, timeUnit = TimeUnit.SECONDS)
	void report() {
		this.cluster.ownership()
			.runIfOwner("report", () -> logger.info("Report: the cluster size is {}", this.cluster.view().size()));
	}

}
