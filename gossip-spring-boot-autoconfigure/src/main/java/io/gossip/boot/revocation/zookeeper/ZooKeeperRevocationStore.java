package io.gossip.boot.revocation.zookeeper;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.GossipException;
import io.gossip.Internal;
import io.gossip.Subscription;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionStateListener;
import org.apache.curator.retry.RetryUntilElapsed;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.data.Stat;

/**
 * A {@link RevocationStore} that keeps each cluster's revocation list in one znode below
 * {@code /gossip/revocations}. The version of the list is that of the znode plus one,
 * because version 0 means that there is no list yet.
 *
 * @hidden
 */
@Internal
public final class ZooKeeperRevocationStore implements RevocationStore {

	private static final String FOLDER = "/gossip/revocations/";

	private static final long SYNC_SECONDS = 5;

	private static final int SESSION_MILLIS = (int) Duration.ofSeconds(10).toMillis();

	private static final int CONNECTION_MILLIS = 3000;

	private static final int RETRY_MILLIS = 200;

	private final CuratorFramework client;

	private final String path;

	private volatile Runnable changed = () -> {
	};

	/**
	 * Reports that the list has changed. ZooKeeper calls a watcher only once, so each
	 * read sets it again.
	 */
	private final Watcher watcher = (event) -> {
		// An event of type None only tells that the connection has changed.
		if (event.getType() != Watcher.Event.EventType.None) {
			this.changed.run();
		}
	};

	/**
	 * Creates a store for the given cluster.
	 * @param client a client that has been started
	 * @param cluster the name of the cluster
	 */
	public ZooKeeperRevocationStore(CuratorFramework client, String cluster) {
		this.client = client;
		this.path = FOLDER + URLEncoder.encode(cluster, StandardCharsets.UTF_8);
	}

	/**
	 * Creates a client that retries failed requests for three seconds, which is usually
	 * long enough for the ensemble to elect a new leader.
	 * @param connectString a comma-separated list of {@code host:port} pairs
	 * @return a client that the caller must start
	 */
	public static CuratorFramework client(String connectString) {
		return CuratorFrameworkFactory.builder()
			.connectString(connectString)
			.sessionTimeoutMs(SESSION_MILLIS)
			.connectionTimeoutMs(CONNECTION_MILLIS)
			.retryPolicy(new RetryUntilElapsed(CONNECTION_MILLIS, RETRY_MILLIS))
			.ensembleTracker(false)
			.build();
	}

	@Override
	public RevocationList read() throws Exception {
		sync();
		Stat stat = this.client.checkExists().usingWatcher(this.watcher).forPath(this.path);
		if (stat == null) {
			if (this.client.checkExists().forPath("/") == null) {
				throw new GossipException("The chroot in the connect string '"
						+ this.client.getZookeeperClient().getCurrentConnectionString()
						+ "' does not exist in ZooKeeper. Correct it, or create that znode");
			}
			return RevocationList.NONE;
		}
		byte[] text = this.client.getData().storingStatIn(stat).forPath(this.path);
		// A znode that zkCli.sh has created without data returns null.
		return RevocationList.parse(stat.getVersion() + 1L,
				(text != null) ? new String(text, StandardCharsets.UTF_8) : "");
	}

	/**
	 * Waits until the server of this client knows all that the leader knows. Otherwise,
	 * the next read could miss a recent change.
	 */
	private void sync() throws Exception {
		CompletableFuture<Integer> synced = new CompletableFuture<>();
		this.client.sync().inBackground((framework, event) -> synced.complete(event.getResultCode())).forPath("/");
		KeeperException.Code code = KeeperException.Code.get(synced.get(SYNC_SECONDS, TimeUnit.SECONDS));
		if (code != KeeperException.Code.OK) {
			throw KeeperException.create(code, this.path);
		}
	}

	@Override
	public boolean replace(RevocationList expected, RevocationList next) throws Exception {
		byte[] text = next.text().getBytes(StandardCharsets.UTF_8);
		try {
			if (expected.version() == 0) {
				this.client.create().creatingParentsIfNeeded().forPath(this.path, text);
			}
			else {
				this.client.setData().withVersion((int) expected.version() - 1).forPath(this.path, text);
			}
			return true;
		}
		catch (KeeperException.NodeExistsException | KeeperException.BadVersionException
				| KeeperException.NoNodeException ex) {
			return false;
		}
		catch (KeeperException.NoAuthException ex) {
			throw new Revocations.NotChanged("Nothing was changed, because this instance may only read " + this.path
					+ ". Change the list with a ZooKeeper client that may write", ex);
		}
	}

	@Override
	public Subscription watch(Runnable newChanged) {
		this.changed = newChanged;
		// Read the list after each reconnect, because the client may have missed a
		// change.
		ConnectionStateListener listener = (framework, state) -> {
			if (state.isConnected()) {
				newChanged.run();
			}
		};
		this.client.getConnectionStateListenable().addListener(listener);
		return () -> {
			this.client.getConnectionStateListenable().removeListener(listener);
			this.changed = () -> {
			};
		};
	}

}
