package io.gossip.node;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import io.gossip.Codec;
import io.gossip.SharedGauge;
import io.gossip.config.Settings;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.Eventually.result;
import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestNodes.addressOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A web application that has closed its nodes can be unloaded. */
class UndeploymentIT {

	@Test
	void theClassLoaderOfAClosedNodeCanBeCollected() throws Exception {
		WeakReference<ClassLoader> loader = deployAndUndeploy();
		eventually("the class loader is collected", () -> {
			// A soft reference is not cleared while an ending thread holds its target.
			flushTheCachesOfTheJdk();
			System.gc();
			return loader.get() == null;
		});
	}

	/**
	 * The JDK remembers the last record whose {@code equals} it has generated, until
	 * memory runs short.
	 */
	private static void flushTheCachesOfTheJdk() {
		assertThatThrownBy(() -> Arrays.fill(new long[Integer.MAX_VALUE - 8], 1)).isInstanceOf(OutOfMemoryError.class);
	}

	/**
	 * Runs the application on this thread, which outlives it like that of a container.
	 */
	private static WeakReference<ClassLoader> deployAndUndeploy() throws Exception {
		List<URL> classPath = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			classPath.add(Path.of(entry).toUri().toURL());
		}
		Thread thread = Thread.currentThread();
		ClassLoader before = thread.getContextClassLoader();
		try (URLClassLoader war = new URLClassLoader(classPath.toArray(URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			thread.setContextClassLoader(war);
			Class<?> application = war.loadClass(Application.class.getName());
			assertThat(application.getClassLoader()).isSameAs(war);
			((Callable<?>) application.getConstructor().newInstance()).call();
			return new WeakReference<>(war);
		}
		finally {
			thread.setContextClassLoader(before);
		}
	}

	/** Uses a key, a topic, values, gauges and ownership on two nodes. */
	public static final class Application implements Callable<Void> {

		private static GossipNode start(String name, String... seeds) {
			return GossipNode.builder()
				.config(TestNodes.patient("war", name).build())
				.set(Settings.KEY, KEY)
				.seeds(seeds)
				.start();
		}

		@Override
		public Void call() throws Exception {
			try (GossipNode first = start("first"); GossipNode second = start("second", addressOf(first).toString())) {
				assertThat(second.awaitJoined(Eventually.LIMIT)).isTrue();
				CompletableFuture<ClassLoader> received = new CompletableFuture<>();
				first.cluster()
					.topic("prices", Codec.string())
					.subscribe((message) -> received.complete(Thread.currentThread().getContextClassLoader()));
				first.cluster().gauges().share(SharedGauge.of("queue", () -> 8));
				first.cluster().ownership().watch("job");
				second.cluster().values().put("flag", "on");
				result(second.cluster()
					.topic("prices", Codec.string())
					.sendAsync(first.cluster().localMember(), "tea"));
				if (result(received) != getClass().getClassLoader()) {
					throw new IllegalStateException("listeners do not run with the class loader of the application");
				}
				eventually("the gauge is sampled", () -> first.cluster().gauges().readings("queue").sum() == 8);
			}
			return null;
		}

	}

}
