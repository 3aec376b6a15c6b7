package io.gossip.boot.autoconfigure;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

import io.gossip.config.InvalidSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/** Parses settings that contain the path of a file or a directory. */
final class PathSetting {

	private PathSetting() {
	}

	/**
	 * Parses the path.
	 * @param name the name of the setting, without the prefix {@code gossip.}
	 * @param what what must be at the path, such as "a directory", for the error text
	 * @return the path, or null if the value is empty
	 * @throws InvalidSettingException if the value is not a valid path on this system
	 */
	static @Nullable Path parse(String name, @Nullable String value, String what) {
		try {
			return StringUtils.hasText(value) ? Path.of(value) : null;
		}
		catch (InvalidPathException ex) {
			throw new InvalidSettingException(name, "'" + value + "'",
					"must be the path of " + what + ": " + ex.getMessage());
		}
	}

}
