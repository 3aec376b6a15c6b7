package io.gossip.boot.jobs;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** How a closing context treats jobs on real threads, in a cluster of one. */
@ExtendWith(OutputCaptureExtension.class)
class JobShutdownIT {

	private static ConfigurableApplicationContext start(Class<? extends Job> job, String timeout, Class<?>... others) {
		return TestNode.application(job)
			.sources(WithJobs.class)
			.sources(others)
			.web(WebApplicationType.NONE)
			.run("--gossip.enabled=false", "--spring.lifecycle.timeout-per-shutdown-phase=" + timeout);
	}

	@ParameterizedTest
	@ValueSource(classes = { Declared.class, Guarded.class })
	void theShutdownWaitsForAJobAndSaysSo(Class<? extends Job> type, CapturedOutput output) throws Exception {
		ConfigurableApplicationContext context = start(type, "10m");
		Job job = context.getBean(type);
		job.started.get(1, TimeUnit.MINUTES);
		CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
		await().atMost(Duration.ofMinutes(1))
			.until(() -> output.getOut().contains("The shutdown waits up to 600000 ms for the work on "));
		assertThat(closed).isNotDone();
		job.mayReturn.countDown();
		closed.get(1, TimeUnit.MINUTES);
		assertThat(job.wasInterrupted).isCompletedWithValue(false);
		assertThat(output).doesNotContain("given up");
	}

	@ParameterizedTest
	@ValueSource(classes = { Declared.class, Guarded.class })
	void atItsTimeoutTheShutdownSaysSoAndInterruptsTheJob(Class<? extends Job> type, CapturedOutput output)
			throws Exception {
		ConfigurableApplicationContext context = start(type, "300ms");
		Job job = context.getBean(type);
		job.started.get(1, TimeUnit.MINUTES);
		context.close();
		assertThat(job.wasInterrupted.get(1, TimeUnit.MINUTES)).isTrue();
		assertThat(output).containsOnlyOnce("has given up waiting for the work on ").contains("'import' after 300 ms");
	}

	@ParameterizedTest
	@ValueSource(classes = { Declared.class, Guarded.class, Leading.class })
	void noBeanIsStoppedUnderRunningWork(Class<? extends Job> type, CapturedOutput output) throws Exception {
		assertThatClosingWaitsWithAllClientsRunning(start(type, "10m", Clients.class), output);
	}

	@Test
	void noBeanIsStoppedUnderRunningWorkAfterALifecycleBeanWasRemoved(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext context = start(Declared.class, "10m", Clients.class, Flow.class);
		remove(Flow.class, context);
		assertThatClosingWaitsWithAllClientsRunning(context, output);
	}

	/** The context of a management server is such a child, and so is that of a client. */
	@Test
	void theClosingOfAChildContextChangesNothingInItsParent(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext context = start(Declared.class, "10m", Clients.class, Flow.class);
		try (GenericApplicationContext child = new GenericApplicationContext(context)) {
			child.refresh();
		}
		remove(Flow.class, context);
		assertThatClosingWaitsWithAllClientsRunning(context, output);
	}

	@Test
	void noBeanIsStoppedUnderRunningWorkIfAListenerThrowsAtTheClosing(CapturedOutput output) throws Exception {
		assertThatClosingWaitsWithAllClientsRunning(start(Declared.class, "10m", Clients.class, ThrowingListener.class),
				output);
	}

	private static void remove(Class<?> type, ConfigurableApplicationContext context) {
		((BeanDefinitionRegistry) context).removeBeanDefinition(context.getBeanNamesForType(type)[0]);
	}

	private static void assertThatClosingWaitsWithAllClientsRunning(ConfigurableApplicationContext context,
			CapturedOutput output) throws Exception {
		Job job = context.getBean(Job.class);
		Collection<Client> clients = context.getBeansOfType(Client.class).values();
		job.started.get(1, TimeUnit.MINUTES);
		FutureTask<Void> closed = new FutureTask<>(context::close, null);
		Thread closing = Thread.ofPlatform().start(closed);
		try {
			await().atMost(Duration.ofMinutes(1))
				.until(() -> output.getOut().contains("The shutdown waits up to")
						&& closing.getState() == Thread.State.TIMED_WAITING);
			assertThat(clients).hasSize(3).allMatch(Client::isRunning);
		}
		finally {
			job.mayReturn.countDown();
			closed.get(1, TimeUnit.MINUTES);
		}
		assertThat(clients).noneMatch(Client::isRunning);
	}

	@ParameterizedTest
	@ValueSource(classes = { Manual.class, ManualWithPhase.class, Consumers.class })
	void aRestartStartsNoBeanThatOnlyTheApplicationStarts(Class<?> source) {
		try (ConfigurableApplicationContext context = start(Declared.class, "0", source)) {
			context.restart();
			assertThat(context.getBeansOfType(Manual.class).values()).isNotEmpty().noneMatch(Manual::isRunning);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void jobsCanBeTurnedOffWithOrWithoutGossip(boolean isEnabled, CapturedOutput output) {
		try (ConfigurableApplicationContext context = TestNode.application(Declared.class)
			.sources(WithJobs.class)
			.web(WebApplicationType.NONE)
			.run("--gossip.enabled=" + isEnabled, "--gossip.ownership.enabled=false")) {
			assertThatExceptionOfType(GossipException.class)
				.isThrownBy(() -> context.getBean(ClusterJobs.class).runNow("import"))
				.withMessageContaining("declines ownership");
			assertThat(context.getBean(Job.class).started).isNotDone();
			assertThat(output).contains("Scheduled jobs (not run here");
		}
	}

	@Test
	void aJobKeepsAnApplicationWithoutAWebServerRunningUntilItCloses() throws InterruptedException {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		ConfigurableApplicationContext context = start(Declared.class, "0");
		List<Thread> added = Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !before.contains(thread) && !thread.isDaemon() && thread.getName().startsWith("gossip"))
			.toList();
		context.close();
		assertThat(added).hasSize(1);
		added.get(0).join(TimeUnit.MINUTES.toMillis(1));
		assertThat(added.get(0).isAlive()).isFalse();
	}

	abstract static class Job {

		private final CompletableFuture<Void> started = new CompletableFuture<>();

		private final CountDownLatch mayReturn = new CountDownLatch(1);

		private final CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();

		void work() {
			this.started.complete(null);
			try {
				this.mayReturn.await();
				this.wasInterrupted.complete(false);
			}
			catch (InterruptedException ex) {
				this.wasInterrupted.complete(true);
			}
		}

	}

	static class Declared extends Job {

		@ClusterScheduled(name = "import", fixedRateString = "1h")
		void run() {
			work();
		}

	}

	@EnableScheduling
	static class Guarded extends Job {

		private final Ownership ownership;

		Guarded(Ownership ownership) {
			this.ownership = ownership;
		}

		@Scheduled(fixedDelay = 20)
		void run() {
			this.ownership.runIfOwner("import", this::work);
		}

	}

	/** Works while it hands over its key. */
	static class Leading extends Job {

		private final Ownership ownership;

		Leading(Ownership ownership) {
			this.ownership = ownership;
		}

		@EventListener(ApplicationReadyEvent.class)
		void ready() {
			this.ownership.watch("import");
		}

		@EventListener
		void moved(OwnerChanged change) {
			if (change.isLocal()) {
				super.started.complete(null);
			}
			else if (super.started.isDone()) {
				work();
			}
		}

	}

	static class Clients {

		@Bean
		Client inTheDefaultPhase() {
			return new Client(SmartLifecycle.DEFAULT_PHASE);
		}

		@Bean
		Client inThePhaseOfKafka() {
			return new Client(Integer.MAX_VALUE - 100);
		}

		@Bean
		@DependsOn("inTheDefaultPhase")
		Client inALowPhase() {
			return new Client(0);
		}

	}

	static class Client extends Manual implements SmartLifecycle {

		private final int phase;

		Client(int phase) {
			this.phase = phase;
		}

		@Override
		public int getPhase() {
			return this.phase;
		}

	}

	/** A bean that comes and goes at run time, like a flow of Spring Integration. */
	static class Flow extends Manual implements SmartLifecycle {

	}

	static class ManualWithPhase extends Manual implements Phased {

		@Override
		public int getPhase() {
			return 0;
		}

	}

	static class Consumers {

		@Bean
		Manual connection() {
			return new Manual();
		}

		@Bean
		@DependsOn("connection")
		Consumer consumer() {
			return new Consumer();
		}

	}

	/** A consumer that only a leader starts. */
	static class Consumer extends Manual implements SmartLifecycle {

		@Override
		public boolean isAutoStartup() {
			return false;
		}

	}

	static class ThrowingListener implements ApplicationListener<ContextClosedEvent> {

		@Override
		public void onApplicationEvent(ContextClosedEvent event) {
			throw new IllegalStateException("planted");
		}

	}

	static class Manual implements Lifecycle {

		private volatile boolean isRunning;

		@Override
		public void start() {
			this.isRunning = true;
		}

		@Override
		public void stop() {
			this.isRunning = false;
		}

		@Override
		public boolean isRunning() {
			return this.isRunning;
		}

	}

	@ImportAutoConfiguration(GossipJobsAutoConfiguration.class)
	static class WithJobs {

	}

}
