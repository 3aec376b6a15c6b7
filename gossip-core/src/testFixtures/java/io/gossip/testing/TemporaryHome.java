package io.gossip.testing;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Gives each test an empty home directory below {@code target}, so that its nodes neither
 * write to the real one nor find what another test has saved. JUnit loads it as a service.
 */
public final class TemporaryHome implements BeforeAllCallback, TestInstancePreConstructCallback {

	private static final String SECRET = ".gossip/secret";

	/** Returns the home of the running test. */
	public static Path path() {
		return Path.of(System.getProperty("user.home"));
	}

	@Override
	public void beforeAll(ExtensionContext context) throws IOException, IllegalAccessException {
		// An instance for the whole class exists already, and may have started nodes.
		if (context.getTestInstance().isEmpty()) {
			renew();
		}
		// Static fields may start nodes, whose secret the tests of the class then need.
		Class<?> type = context.getRequiredTestClass();
		MethodHandles.privateLookupIn(type, MethodHandles.lookup()).ensureInitialized(type);
		context.getStore(Namespace.GLOBAL).put(SECRET, path().resolve(SECRET));
	}

	@Override
	public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context)
			throws IOException {
		renew();
		Path secret = context.getStore(Namespace.GLOBAL).get(SECRET, Path.class);
		if (secret != null && Files.exists(secret)) {
			Files.createDirectory(path().resolve(SECRET).getParent());
			Files.copy(secret, path().resolve(SECRET));
		}
	}

	private static void renew() throws IOException {
		Path homes = Files.createDirectories(Path.of("target", "homes").toAbsolutePath());
		System.setProperty("user.home", Files.createTempDirectory(homes, "").toString());
	}

}
