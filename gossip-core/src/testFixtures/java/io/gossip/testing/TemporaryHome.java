package io.gossip.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Gives each test an empty home directory below {@code target}, so that its nodes neither
 * write to the real one nor find what another test has saved. JUnit loads it as a service.
 */
public final class TemporaryHome implements BeforeAllCallback, TestInstancePreConstructCallback {

	/** Returns the home of the running test. */
	public static Path path() {
		return Path.of(System.getProperty("user.home"));
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		renew();
	}

	@Override
	public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
		renew();
	}

	private static void renew() {
		try {
			Path homes = Files.createDirectories(Path.of("target", "homes").toAbsolutePath());
			System.setProperty("user.home", Files.createTempDirectory(homes, "").toString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
