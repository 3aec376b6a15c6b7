package io.gossip.soak;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.sun.management.UnixOperatingSystemMXBean;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.TaskScheduler;

/**
 * Records what an operator sees of an instance: its health, its log and its resources.
 */
class Vitals extends AppenderBase<ILoggingEvent> {

	private final Journal journal;

	private final String instance;

	Vitals(Journal journal, Environment environment) {
		this.journal = journal;
		this.instance = environment.getRequiredProperty("gossip.node.name");
		start();
		((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(this);
	}

	@Override
	protected void append(ILoggingEvent line) {
		boolean isError = line.getLevel() == Level.ERROR;
		if (isError || (line.getLevel() == Level.WARN && line.getLoggerName().startsWith("io.gossip"))) {
			this.journal
				.record(new Event.Logged(line.getTimeStamp(), this.instance, isError, line.getFormattedMessage()));
		}
	}

	@EventListener
	void begin(ApplicationReadyEvent event) {
		ApplicationContext context = event.getApplicationContext();
		TaskScheduler scheduler = context.getBean(TaskScheduler.class);
		HealthEndpoint endpoint = context.getBean(HealthEndpoint.class);
		scheduler.scheduleWithFixedDelay(() -> recordHealth(endpoint), Duration.ofMillis(500));
		if (this.instance.equals(Platform.LONG_LIVED)) {
			scheduler.scheduleWithFixedDelay(this::recordResources, Duration.ofSeconds(10));
		}
	}

	private void recordHealth(HealthEndpoint endpoint) {
		long start = System.currentTimeMillis();
		JsonNode health = JsonMapper.shared().valueToTree(endpoint.healthForPath("gossip"));
		JsonNode details = health.path("details");
		this.journal
			.record(new Event.Health(start, System.currentTimeMillis(), this.instance, health.path("status").asString(),
					details.at("/members/alive").asInt(), details.at("/members/suspect").asInt(),
					details.path("viewHash").asString(), texts(details.path("warnings")),
					details.at("/security/key").asString(), texts(details.at("/security/pendingMembers"))));
	}

	private static List<String> texts(JsonNode array) {
		return array.valueStream().map(JsonNode::asString).toList();
	}

	private void recordResources() {
		System.gc();
		long heap = ManagementFactory.getMemoryPoolMXBeans()
			.stream()
			.filter((pool) -> pool.getType() == MemoryType.HEAP)
			.map(MemoryPoolMXBean::getCollectionUsage)
			.mapToLong((usage) -> usage.getUsed())
			.sum();
		this.journal.record(new Event.Resources(System.currentTimeMillis(), heap / 1024,
				ManagementFactory.getThreadMXBean().getThreadCount(),
				((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
					.getOpenFileDescriptorCount()));
	}

}
