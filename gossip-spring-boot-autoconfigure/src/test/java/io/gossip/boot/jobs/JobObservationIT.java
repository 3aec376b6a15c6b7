package io.gossip.boot.jobs;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.ThreadLocalCurrentTraceContext;
import brave.propagation.TraceContext;
import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.TestNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.MDC;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration;
import org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the traces and timers of jobs with those of {@link Scheduled} methods. */
class JobObservationIT {

	@ParameterizedTest
	@CsvSource({ "false,SUCCESS,none", "true,ERROR,UndeclaredThrowableException" })
	void aRunIsObservedLikeThatOfAScheduledMethod(boolean fails, String outcome, String exception) {
		try (ConfigurableApplicationContext context = TestNode.application(Tasks.class)
			.sources(Observed.class)
			.web(WebApplicationType.NONE)
			.run("--fails=" + fails, "--spring.autoconfigure.exclude=")) {
			Search timers = context.getBean(MeterRegistry.class).find("tasks.scheduled.execution");
			Map<String, String> spans = context.getBean(Observed.class).traceIds;
			TestNode.await("both runs",
					() -> spans.size() == 2 && timers.timers().stream().mapToLong(Timer::count).sum() == 2);
			assertThat(spans).isEqualTo(context.getBean(Tasks.class).loggedTraceIds);
			Tags common = Tags.of("code.namespace", Tasks.class.getCanonicalName(), "outcome", outcome, "exception",
					exception, "error", exception);
			assertThat(timers.timers()).map((timer) -> Tags.of(timer.getId().getTags()))
				.containsExactlyInAnyOrder(common.and("code.function", "local"),
						common.and("code.function", "clustered"));
		}
	}

	static class Tasks {

		private final Map<String, String> loggedTraceIds = new ConcurrentHashMap<>();

		@Value("${fails}")
		private boolean fails;

		@Scheduled(fixedDelayString = "1h")
		void local() throws IOException {
			work("task tasks.local");
		}

		@ClusterScheduled(fixedDelayString = "1h")
		void clustered(Instant time) throws IOException {
			work("task tasks.clustered");
		}

		private void work(String spanName) throws IOException {
			this.loggedTraceIds.put(spanName, MDC.get("traceId"));
			if (this.fails) {
				throw new IOException("thrown by the test");
			}
		}

	}

	/** Spring Boot's tracing module would configure itself in all other tests, too. */
	@EnableScheduling
	@ImportAutoConfiguration({ GossipJobsAutoConfiguration.class, ObservationAutoConfiguration.class,
			ScheduledTasksObservationAutoConfiguration.class, MetricsAutoConfiguration.class,
			SimpleMetricsExportAutoConfiguration.class })
	static class Observed extends SpanHandler {

		private final Map<String, String> traceIds = new ConcurrentHashMap<>();

		@Bean
		Tracing tracing() {
			return Tracing.newBuilder()
				.currentTraceContext(
						ThreadLocalCurrentTraceContext.newBuilder().addScopeDecorator(MDCScopeDecorator.get()).build())
				.addSpanHandler(this)
				.build();
		}

		@Bean
		DefaultTracingObservationHandler tracingHandler(Tracing tracing) {
			return new DefaultTracingObservationHandler(
					new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext())));
		}

		@Override
		public boolean end(TraceContext context, MutableSpan span, SpanHandler.Cause cause) {
			this.traceIds.put(span.name(), span.traceId());
			return true;
		}

	}

}
