package billing;

import java.time.Instant;
import java.util.concurrent.CountDownLatch;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Work in two steps, between which a test can hold it. Outside a transaction, a step is as
 * irrevocable as a mail.
 */
@Component
class Work {

	private final JdbcClient jdbc;

	private final CountDownLatch released;

	Work(JdbcClient jdbc, @Value("${held:false}") boolean isHeld) {
		this.jdbc = jdbc;
		this.released = new CountDownLatch(isHeld ? 1 : 0);
	}

	void perform(String job, Instant time) throws InterruptedException {
		record(job, time, "begin");
		this.released.await();
		record(job, time, "end");
	}

	void release() {
		this.released.countDown();
	}

	private void record(String job, Instant time, String step) {
		this.jdbc.sql("INSERT INTO effects VALUES (?, ?, ?)").params(job, time.toEpochMilli(), step).update();
		System.out.println(step + " of " + job + " for " + time.toEpochMilli() + ".");
	}

}
