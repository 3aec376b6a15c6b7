package io.gossip.boot.revocation;

import java.util.ArrayList;
import java.util.List;

import org.springframework.core.Ordered;

/**
 * The paths that a revoked instance still answers: those of the actuator, and the probes
 * that Spring Boot can add to the main port. Otherwise, nobody could see why the instance
 * refuses, and Kubernetes would restart it again and again.
 */
final class OpenPaths {

	/**
	 * The order of the filters that refuse all other paths. They run after Spring Boot's
	 * filter that measures requests, so that it also counts the refused ones.
	 */
	static final int FILTER_ORDER = Ordered.HIGHEST_PRECEDENCE + 10;

	private static final String ROOT = "/";

	private final List<String> paths = new ArrayList<>(List.of("/livez", "/readyz"));

	/**
	 * Creates the paths.
	 * @param servlet the path of the dispatcher servlet, such as {@code /}
	 * @param actuator the base path of the actuator below it
	 */
	OpenPaths(String servlet, String actuator) {
		String path = withoutSlash(servlet) + withoutSlash(actuator);
		if (!withoutSlash(actuator).isEmpty()) {
			this.paths.add(path);
		}
	}

	private static String withoutSlash(String path) {
		return path.endsWith(ROOT) ? path.substring(0, path.length() - 1) : path;
	}

	/**
	 * Returns whether the instance answers a request.
	 * @param path the path within the application, as the client sent it. A path with
	 * {@code ..}, or with {@code %}, which may stand for a dot, is not open, because it
	 * may lead elsewhere
	 */
	boolean isOpen(String path) {
		return !path.contains("..") && !path.contains("%")
				&& this.paths.stream().anyMatch((open) -> path.equals(open) || path.startsWith(open + ROOT));
	}

}
