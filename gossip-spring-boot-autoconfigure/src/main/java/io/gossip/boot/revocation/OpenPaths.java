package io.gossip.boot.revocation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.gossip.boot.ports.ActuatorPaths;

import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.http.server.PathContainer;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * The paths that one server of a revoked instance still answers: those of Actuator,
 * including the additional paths of health groups. Otherwise, nobody could see why the
 * instance refuses, and Kubernetes would restart it again and again.
 */
final class OpenPaths {

	/**
	 * The order of the filters that refuse all other paths. They run after Spring Boot's
	 * filter that measures requests, so that it also counts the refused ones.
	 */
	static final int FILTER_ORDER = Ordered.HIGHEST_PRECEDENCE + 10;

	/** Found on first use, because servlet filters are created before the endpoints. */
	private final Supplier<List<PathPattern>> patterns;

	OpenPaths(ApplicationContext server) {
		// This depends on properties, which a refresh may change while the servers stay.
		boolean hasEndpoints = ActuatorPaths.hasEndpoints(server);
		this.patterns = SingletonSupplier.of(() -> ActuatorPaths.IS_PRESENT ? find(server, hasEndpoints) : List.of());
	}

	private static List<PathPattern> find(ApplicationContext server, boolean hasEndpoints) {
		PathMappedEndpoints endpoints = server.getBeanProvider(PathMappedEndpoints.class).getIfUnique();
		if (endpoints == null) {
			return List.of();
		}
		boolean isManagement = ActuatorPaths.isManagementServer(server);
		WebServerNamespace namespace = isManagement ? WebServerNamespace.MANAGEMENT : WebServerNamespace.SERVER;
		List<String> paths = new ArrayList<>();
		endpoints.forEach((endpoint) -> paths.addAll(endpoint.getAdditionalPaths(namespace)));
		if (hasEndpoints) {
			if (!endpoints.getBasePath().isEmpty()) {
				paths.add(endpoints.getBasePath() + "/**");
			}
			else {
				endpoints.stream().flatMap(OpenPaths::pathsOf).forEach(paths::add);
				if (isManagement) {
					paths.add("/"); // the links to the endpoints
				}
			}
		}
		String servlet = ActuatorPaths.servletPath(server);
		// Jersey also serves each path with a slash at its end.
		return paths.stream()
			.flatMap((path) -> path.contains("*") ? Stream.of(path) : Stream.of(path, path + "/"))
			.map((path) -> PathPatternParser.defaultInstance.parse((servlet + "/" + path).replaceAll("/+", "/")))
			.toList();
	}

	/** A controller or servlet endpoint does not list its operations. */
	private static Stream<String> pathsOf(PathMappedEndpoint endpoint) {
		return (endpoint instanceof ExposableWebEndpoint web)
				? web.getOperations().stream().map((operation) -> operation.getRequestPredicate().getPath())
				: Stream.of(endpoint.getRootPath() + "/**");
	}

	/**
	 * Returns whether the instance answers a request.
	 * @param path the path within the application, as the client sent it. A path with
	 * {@code ..} in any encoding is not open, because it may lead elsewhere
	 */
	boolean isOpen(String path) {
		PathContainer parsed = PathContainer.parsePath(path);
		return !StringUtils.uriDecode(path, StandardCharsets.UTF_8).contains("..")
				&& this.patterns.get().stream().anyMatch((pattern) -> pattern.matches(parsed));
	}

}
