package io.gossip.node;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

import io.gossip.ClusterEvent;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The SPI for integrations, such as the Spring Boot starter and revocations. Code that
 * obtains its time, randomness and threads from these services stops with the node, and
 * runs in virtual time on a simulated node. The services are available from the moment
 * the node is built until it is closed, whether or not it is running.
 */
public final class NodeServices {

	private final NodeRuntime runtime;

	NodeServices(NodeRuntime runtime) {
		this.runtime = runtime;
	}

	/** Returns the node's monotonic time, like {@link System#nanoTime()}. */
	public long nanoTime() {
		return this.runtime.scheduler().nanoTime();
	}

	/** Returns the node's wall-clock time. */
	public Instant now() {
		return this.runtime.scheduler().now();
	}

	/** Returns a thread-safe random number generator. */
	public RandomGenerator random() {
		return this.runtime.scheduler().random();
	}

	/** Creates a queue of background tasks. It holds a thread only while it is busy. */
	public TaskQueue newTaskQueue() {
		Callbacks.Lane lane = this.runtime.callbacks().newLane();
		return new TaskQueue() {

			@Override
			public void execute(Runnable task) {
				lane.execute(Objects.requireNonNull(task, "task"));
			}

			@Override
			public Subscription schedule(Duration delay, Runnable task) {
				return lane.schedule(delay.toNanos(), Objects.requireNonNull(task, "task"));
			}

		};
	}

	/**
	 * Waits for a future like {@link Future#get}, but measures the timeout with the
	 * node's clock.
	 */
	public <T> T await(Future<T> future, Duration timeout)
			throws InterruptedException, ExecutionException, TimeoutException {
		return this.runtime.scheduler().await(future, timeout);
	}

	/**
	 * Adds a listener for cluster events with a queue of its own, so that it never waits
	 * for the listeners of the application.
	 */
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		return this.runtime.events().subscribeSeparately(Objects.requireNonNull(listener, "listener"));
	}

	/**
	 * Returns a topic that applications cannot reach through {@link GossipCluster#topic}.
	 * @param name the name, to which this method adds the prefix {@code gossip.}
	 * @param audience selects the members that use the topic, for example by their
	 * metadata. Other members neither receive its messages nor cause reports of missed
	 * messages. The predicate runs on the node thread, so it must neither block nor
	 * throw.
	 */
	public <T> Topic<T> reservedTopic(String name, Codec<T> codec, Predicate<Member> audience) {
		return this.runtime.topics().reserved(name, codec, Objects.requireNonNull(audience, "audience"));
	}

	/**
	 * Adds a warning to the node's status, which health checks show, and logs it unless
	 * it is already present.
	 * @param subject identifies the warning; a later one with the same subject replaces
	 * it
	 * @param problem the problem and what to do, or null to remove the warning
	 */
	public void warn(String subject, @Nullable String problem) {
		this.runtime.warn(Objects.requireNonNull(subject, "subject"), problem);
	}

	/**
	 * Excludes the holders of the named certificates from the cluster: the node refuses
	 * their connections, and rotates the keys that they know. Without certificates, this
	 * method has no effect.
	 * @param names all revoked names, which replace those of the last call
	 */
	public void refuseCertificates(Set<String> names) {
		this.runtime.revoked(names);
	}

	/**
	 * Logs and counts an exception of an application's listener, as the node does for its
	 * own listeners.
	 * @param event what the listener was handling
	 */
	public void reportFailure(Object event, Throwable failure) {
		this.runtime.callbacks().failed(event, failure);
	}

	/**
	 * Runs tasks in order, one at a time, on the node's background threads. A task may
	 * block, and its exceptions are logged. Once the node is closed, a running task is
	 * interrupted and further tasks are dropped.
	 */
	public interface TaskQueue extends Executor {

		/**
		 * Adds a task to the queue after a delay. Close the returned subscription to
		 * cancel it.
		 */
		Subscription schedule(Duration delay, Runnable task);

	}

}
