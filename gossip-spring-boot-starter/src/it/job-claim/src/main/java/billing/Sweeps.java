package billing;

import io.gossip.boot.ClusterScheduled;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The guide's job with a timeout, and a control whose transaction has none. */
@Component
@Profile("sweeps")
class Sweeps {

	private final JdbcClient jdbc;

	Sweeps(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	// docs: void sweep()

	@ClusterScheduled(name = "unbounded", fixedDelayString = "1h", timeout = "10m")
	@Transactional(rollbackFor = Exception.class)
	public void withoutATransactionTimeout() {
		writeAndWaitForLock("unbounded");
	}

	private void archiveClosedOrders() {
		writeAndWaitForLock("sweep");
	}

	/** Waits inside the driver while a test holds the advisory lock for the job's name. */
	private void writeAndWaitForLock(String job) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				System.out.println(job + ((status == STATUS_COMMITTED) ? " has committed." : " has not committed."));
			}

		});
		this.jdbc.sql("INSERT INTO effects VALUES (?, 0, 'begin')").param(job).update();
		this.jdbc.sql("SELECT pg_advisory_xact_lock(hashtext(?))").param(job).query().listOfRows();
	}

}
