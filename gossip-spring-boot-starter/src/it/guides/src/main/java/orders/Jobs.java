package orders;

import java.time.Instant;

import io.gossip.ClusterJobs;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.boot.ClusterScheduled;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Code blocks of the documents about jobs and owners. The build puts each block in place
 * of the {@code // docs:} comment that has its words.
 */
@Component
class Jobs {

	private final Logger logger = LoggerFactory.getLogger(Jobs.class);

	private final Ownership ownership;

	private final Importer importer = new Importer();

	Jobs(Ownership ownership) {
		this.ownership = ownership;
	}

	// docs: void report(Instant

	void reportNow(ClusterJobs jobs) {
		// docs: jobs.runNow(
	}

	// docs: void processShards()

	private void process(int shard) {
	}

	// docs: this.ownership.watch(

	private static final class Importer {

		void start() {
		}

		void stop() {
		}

	}

}
