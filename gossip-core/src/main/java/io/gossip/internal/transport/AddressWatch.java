package io.gossip.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.GossipException;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.seeds.OwnAddresses;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.SocketAddresses;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the advertised address of a running node up to date while the addresses and
 * routes of the host change. Java has no notification for that, so it asks once a second.
 */
final class AddressWatch {

	private static final Logger LOGGER = LoggerFactory.getLogger(AddressWatch.class);

	/** Short enough that members learn the new address before they suspect the node. */
	private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Scheduler scheduler;

	private final HostAddresses host;

	private volatile OwnAddresses addresses;

	private volatile @Nullable Consumer<Address> listener;

	private volatile List<Address> seeds = List.of();

	/**
	 * Chooses the first address.
	 * @throws InvalidSettingException if no address matches the settings
	 */
	AddressWatch(GossipConfig config, Scheduler scheduler, BoundPort port) {
		this.scheduler = scheduler;
		this.host = new HostAddresses(config, port.host());
		int advertisedPort = config.get(Settings.ADVERTISE_PORT);
		try {
			this.addresses = new OwnAddresses(port.host(), port.port(), SocketAddresses
				.of(this.host.toAdvertise(List.of(), null), (advertisedPort != 0) ? advertisedPort : port.port()));
		}
		catch (IOException ex) {
			throw new GossipException(
					"Cannot find the address of this host (" + ex.getMessage() + "). Set transport.advertise-address",
					ex);
		}
	}

	OwnAddresses addresses() {
		return this.addresses;
	}

	/** Begins to report each new address on the node thread. */
	void start(Consumer<Address> onMoved) {
		if (this.host.mayChange()) {
			this.listener = onMoved;
			updateLater();
		}
	}

	void stop() {
		this.listener = null;
	}

	private void updateLater() {
		this.scheduler.schedule(INTERVAL_NANOS, () -> {
			if (this.listener != null) {
				this.scheduler.executeInBackground(() -> {
					update();
					updateLater();
				});
			}
		});
	}

	/** Chooses the address by the route to these seeds from now on. This may block. */
	void routeTo(List<Address> found) {
		// Otherwise, the seeds would wait for the lookup of this node's own name.
		if (this.host.followsRoutes()) {
			this.seeds = found;
			update();
		}
	}

	private synchronized void update() {
		Consumer<Address> onMoved = this.listener;
		if (onMoved == null) {
			return;
		}
		OwnAddresses own = this.addresses;
		try {
			InetAddress chosen = this.host.toAdvertise(this.seeds, SocketAddresses.of(own.advertised()).getAddress());
			Address address = SocketAddresses.of(chosen, own.advertised().port());
			if (!address.equals(own.advertised())) {
				this.addresses = new OwnAddresses(own.bound(), own.port(), address);
				this.scheduler.execute(() -> onMoved.accept(address));
			}
		}
		catch (IOException | InvalidSettingException ex) {
			// If the old address no longer works, the node warns that it is isolated.
			LOGGER.debug("Keeping the advertised address {}: {}", own.advertised(), ex.getMessage());
		}
	}

}
