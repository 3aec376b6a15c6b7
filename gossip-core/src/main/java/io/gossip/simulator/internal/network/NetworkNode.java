package io.gossip.simulator.internal.network;

import java.util.List;

import io.gossip.Address;
import io.gossip.config.GossipConfig;

/** A node as the network model sees it. */
public interface NetworkNode {

	/** Returns the zero-based index of the node. */
	int index();

	/** Returns the name, such as {@code node-7}. */
	String name();

	/** Returns the zero-based index of the node's zone. */
	int zoneIndex();

	/** Returns the number of the node's host in {@link Hosts}. */
	int host();

	/** Returns a number that changes at every start and stop of the process. */
	int epoch();

	/** Returns whether the process is running. A paused process counts as running. */
	boolean isRunning();

	/** Returns whether the host is up, even if the process is not running. */
	boolean isHostUp();

	/** Returns whether a firewall refuses TCP connections to the host. */
	boolean refusesConnections();

	/** Returns the size above which a frame to this node gets stuck. */
	default int largestFrameBytes() {
		return Integer.MAX_VALUE;
	}

	/** Returns the configuration of the current or last process. */
	GossipConfig config();

	boolean isEncrypted();

	long idleTimeoutNanos();

	/** Returns the connections that the process opened. */
	List<Connection> connections();

	/** Returns the connections that the process accepted. */
	List<Connection> inbound();

	/** Returns the local address for the next connection that the process opens. */
	Address nextEphemeral();

	/** Records that a packet from or to this node was lost or late. */
	void disturb();

}
