package io.gossip.sample;

import java.time.Instant;

import io.gossip.GossipCluster;
import io.gossip.boot.ClusterScheduled;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Component;

/**
 * A singleton job: every instance declares it, but only its owner runs it. If the owner
 * stops or fails, another instance of the service takes over and makes up a missed run.
 *
 * <p>
 * This is not a lock. Both sides of a network partition run the job unless
 * {@code gossip.ownership.quorum} is set.
 */
@Component
class ReportJob {

	private static final Logger logger = LoggerFactory.getLogger(ReportJob.class);

	private final GossipCluster cluster;

	ReportJob(GossipCluster cluster) {
		this.cluster = cluster;
	}

	@ClusterScheduled(name = "cluster-report", cron = "${sample.report.cron:*/15 * * * * *}")
	void report(Instant scheduledTime) {
		logger.info("Report for {}: the cluster size is {}", scheduledTime, this.cluster.view().size());
	}

}
