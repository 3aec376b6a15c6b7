package io.gossip.boot.properties;

import java.nio.file.Files;
import java.nio.file.Path;

import io.gossip.Internal;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;

/**
 * Tells a deployed instance from one that a developer or a test has started.
 *
 * @hidden
 */
@Internal
public final class Deployment {

	private Deployment() {
	}

	/**
	 * Returns whether this seems to be a deployed instance, which justifies a warning.
	 */
	public static boolean isLikely(Environment environment) {
		if (TestIsolation.isActive(environment)) {
			return false;
		}
		CloudPlatform platform = CloudPlatform.getActive(environment);
		if (platform != null) {
			return platform != CloudPlatform.NONE;
		}
		// A container alone proves nothing, because people also develop and test in one.
		boolean isContainer = Files.exists(Path.of("/.dockerenv")) || Files.exists(Path.of("/run/.containerenv"));
		return isContainer ? isMainProcess() : ProcessHandle.current().pid() == 1;
	}

	/**
	 * Returns whether this is a deployed instance beyond doubt, which justifies refusing
	 * its start. That excludes a training run, and a development container in Kubernetes.
	 */
	public static boolean isCertain(Environment environment) {
		boolean isTraining = "onRefresh"
			.equalsIgnoreCase(SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
		boolean isOnlyDetected = CloudPlatform.KUBERNETES.isActive(environment)
				&& !CloudPlatform.KUBERNETES.isEnforced(environment);
		return isLikely(environment) && !isTraining && (!isOnlyDetected || isMainProcess());
	}

	private static boolean isMainProcess() {
		ProcessHandle process = ProcessHandle.current();
		return process.pid() == 1 || process.parent().filter((parent) -> parent.pid() == 1).isPresent();
	}

}
