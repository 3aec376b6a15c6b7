package io.gossip.ecosystem;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The application of the {@link StartupCostBenchmark}, which prints when it was ready,
 * which cluster member it has, and what it uses.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class MeasuredService {

	public static void main(String[] args) throws IOException {
		ApplicationContext context = SpringApplication.run(MeasuredService.class, args);
		long ready = System.currentTimeMillis();
		// Before the collection, which returns memory that a service would keep.
		long resident = residentKibibytes();
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		memory.gc();
		long heap = memory.getHeapMemoryUsage().getUsed() / 1024;
		List<String> members = Stream.of("gossipCluster", "hazelcastInstance").filter(context::containsBean).toList();
		System.out.println(String.format(Locale.ROOT,
				"ready at %d on port %s with %s: %d KiB of heap, %d KiB resident, %d threads", ready,
				context.getEnvironment().getProperty("local.server.port"), members, heap, resident,
				ManagementFactory.getThreadMXBean().getThreadCount()));
	}

	private static long residentKibibytes() throws IOException {
		return Files.readAllLines(Path.of("/proc/self/status"))
			.stream()
			.filter((line) -> line.startsWith("VmRSS:"))
			.mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")))
			.findFirst()
			.orElseThrow();
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(Hazelcast.class)
	static class HazelcastConfiguration {

		/** The member looks for no others, so that it waits for no join timeout. */
		@Bean
		HazelcastInstance hazelcastInstance() {
			Config config = new Config().setProperty("hazelcast.phone.home.enabled", "false")
				.setProperty("hazelcast.socket.bind.any", "false");
			config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
			JoinConfig join = config.getNetworkConfig().getJoin();
			join.getAutoDetectionConfig().setEnabled(false);
			join.getMulticastConfig().setEnabled(false);
			return Hazelcast.newHazelcastInstance(config);
		}

	}

}
