package io.gossip.spi;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.gossip.ClusterView;
import io.gossip.internal.text.HttpAddresses;
import io.gossip.internal.text.SettingTexts;
import io.gossip.internal.text.ViewHashes;

/** Textual forms on which integrations must agree with the node. */
public final class Formats {

	private Formats() {
	}

	/**
	 * Returns the seven digits with which logs and metrics show a
	 * {@linkplain ClusterView#hash() view hash}.
	 */
	public static String viewHash(long hash) {
		return ViewHashes.format(hash);
	}

	/**
	 * Returns whether a host and port that a member has published can be put into a URI.
	 */
	public static boolean isHttpAddress(String host, String port) {
		return HttpAddresses.findProblem(host, port).isEmpty();
	}

	/** Returns a host as it is written in a URI, where an IPv6 address has brackets. */
	public static String uriHost(String host) {
		return HttpAddresses.inUriForm(host);
	}

	/** Returns the value of a setting as people write it, such as {@code 500ms}. */
	public static String settingValue(Object value) {
		return SettingTexts.format(value);
	}

	/** Returns a copy of some labels that masks those whose name suggests a secret. */
	public static Map<String, String> labels(Map<String, String> labels) {
		return SettingTexts.mask(labels);
	}

	/** Describes a failure together with its root cause, which a wrapper often hides. */
	public static String withRootCause(Throwable failure) {
		return failure + Stream.iterate(failure.getCause(), Objects::nonNull, Throwable::getCause)
			.limit(100)
			.reduce((outer, inner) -> inner)
			.filter((root) -> !root.toString().equals(failure.toString()))
			.map((root) -> ", caused by " + root)
			.orElse("");
	}

}
