package io.gossip.simulator.cli;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;

import io.gossip.config.GossipConfig;

/** Reads settings from a file in the format of {@code application.properties}. */
final class SettingsFile {

	private SettingsFile() {
	}

	/**
	 * Reads all settings of a file, sorted by name.
	 * @throws IllegalArgumentException if the file cannot be read or has a wrong setting.
	 * The message is meant for the user.
	 */
	static List<Map.Entry<String, String>> read(String file) {
		Properties properties = new Properties();
		try {
			String text = new String(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8);
			properties.load(new StringReader(text.replace("\uFEFF", "")));
		}
		catch (IOException | InvalidPathException ex) {
			throw new IllegalArgumentException(
					"option --config is '" + file + "': there is no such file, or it cannot be read", ex);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("file " + file + " is no properties file: " + ex.getMessage(), ex);
		}
		List<Map.Entry<String, String>> settings = new ArrayList<>();
		for (String name : new TreeSet<>(properties.stringPropertyNames())) {
			String value = properties.getProperty(name, "").trim();
			try {
				SettingsParser.apply(GossipConfig.builder(), name, value);
			}
			catch (IllegalArgumentException ex) {
				throw new IllegalArgumentException("file " + file + ", " + ex.getMessage(), ex);
			}
			settings.add(Map.entry(name, value));
		}
		return settings;
	}

}
