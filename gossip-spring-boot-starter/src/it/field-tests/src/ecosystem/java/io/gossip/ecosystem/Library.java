package io.gossip.ecosystem;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.testing.ChildProcess;

/**
 * What an application may have on its class path besides Spring Boot and Spring Cloud.
 */
enum Library {

	GOSSIP("gossip-.*"),

	EUREKA_CLIENT("spring-cloud-netflix-eureka-client-.*|eureka-client-\\d.*"),

	EUREKA_SERVER("spring-cloud-netflix-eureka-server-.*|.*jersey.*|.*freemarker.*"),

	LOAD_BALANCER("spring-cloud-loadbalancer-.*"),

	GATEWAY("spring-cloud-gateway-server-webflux-.*"),

	SERVLET_GATEWAY("spring-cloud-gateway-server-webmvc-.*"),

	CIRCUIT_BREAKER("spring-cloud-circuitbreaker-.*|resilience4j-.*"),

	HAZELCAST("hazelcast-.*"),

	CONFIG_CLIENT("spring-cloud-config-.*"),

	ADMIN("spring-boot-admin-.*|.*thymeleaf.*"),

	/** Left out everywhere, because it would hide failed calls. */
	RETRY("spring-retry-.*");

	private final Pattern names;

	Library(String names) {
		this.names = Pattern.compile(names);
	}

	/** Returns the class path of the tests without all other libraries. */
	static String classPathWith(Set<Library> wanted) {
		return Pattern.compile(File.pathSeparator)
			.splitAsStream(ChildProcess.classPath())
			.filter((entry) -> Stream.of(values())
				.noneMatch((library) -> !wanted.contains(library) && library.has(Path.of(entry))))
			.collect(Collectors.joining(File.pathSeparator));
	}

	private boolean has(Path entry) {
		// The modules of this build are folders, such as gossip-core/target/classes.
		Path name = Files.isDirectory(entry) ? entry.getParent().getParent().getFileName() : entry.getFileName();
		return this.names.matcher(name.toString()).matches();
	}

}
