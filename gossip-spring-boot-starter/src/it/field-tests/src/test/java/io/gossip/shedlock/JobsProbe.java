package io.gossip.shedlock;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;

import io.gossip.ClusterJobs;
import io.gossip.Ownership;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.h2.jdbcx.JdbcConnectionPool;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An instance that has the same short jobs three times: as cluster jobs, guarded by
 * ownership, and guarded by ShedLock. It prints each run.
 */
@EnableAutoConfiguration
@EnableScheduling
class JobsProbe {

	static final int JOBS = 20;

	static final int PERIOD_SECONDS = 5;

	static final String READY = " is ready";

	private static final String CRON = "*/" + PERIOD_SECONDS + " * * * * *";

	private final Ownership ownership;

	private final LockingTaskExecutor locks;

	private final String name;

	JobsProbe(ClusterJobs jobs, Ownership ownership, Environment environment) {
		this.ownership = ownership;
		this.name = environment.getRequiredProperty("gossip.node.name");
		this.locks = new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(
				JdbcConnectionPool.create(environment.getRequiredProperty("locks.url"), "sa", "")));
		for (int i = 0; i < JOBS; i++) {
			int job = i;
			jobs.schedule("job-" + job, (time) -> lastTime(time).plusSeconds(PERIOD_SECONDS),
					(time) -> print(Mechanism.CLUSTER_SCHEDULED, job, time));
		}
	}

	public static void main(String[] args) {
		SpringApplication.run(JobsProbe.class, args);
	}

	/** Returns the last scheduled time that is not after a given one. */
	static Instant lastTime(Instant time) {
		return Instant.ofEpochSecond(time.getEpochSecond() / PERIOD_SECONDS * PERIOD_SECONDS);
	}

	/** A trigger may fire a moment early. */
	private static Instant triggerTime() {
		return lastTime(Instant.now().plusMillis(100));
	}

	private static void print(Mechanism mechanism, int job, Instant time) {
		System.out.println("run " + mechanism + " " + job + " " + time + " " + Instant.now() + " .");
	}

	@EventListener(ApplicationReadyEvent.class)
	void ready() {
		System.out.println(this.name + READY);
	}

	@Scheduled(cron = CRON)
	void runIfOwner() {
		Instant time = triggerTime();
		IntStream.range(0, JOBS)
			.forEach((job) -> this.ownership.runIfOwner("job-" + job, () -> print(Mechanism.RUN_IF_OWNER, job, time)));
	}

	@Scheduled(cron = CRON)
	void runWithLock() {
		Instant time = triggerTime();
		IntStream.range(0, JOBS)
			.forEach((job) -> this.locks.executeWithLock((Runnable) () -> print(Mechanism.SHEDLOCK, job, time),
					new LockConfiguration(Instant.now(), "job-" + job, Duration.ofSeconds(4), Duration.ofSeconds(3))));
	}

	enum Mechanism {

		CLUSTER_SCHEDULED("`@ClusterScheduled`"), RUN_IF_OWNER("`runIfOwner`"),
		SHEDLOCK("ShedLock on H2, with `lockAtLeastFor`");

		final String title;

		Mechanism(String title) {
			this.title = title;
		}

	}

}
