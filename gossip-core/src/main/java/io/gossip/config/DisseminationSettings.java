package io.gossip.config;

import java.time.Duration;

/**
 * Settings of dissemination: how membership updates spread as rumors.
 *
 * @param gossipInterval time between two gossip ticks, 10 ms or more. At each tick, the
 * node sends the waiting updates to a few random members
 * @param gossipFanout how many random members receive the updates at each gossip tick, 1
 * to 16
 * @param eagerFanout to how many members a node sends a new update at once, 0 to 16
 * @param eagerDelay how long a new update waits before it is sent, so that further
 * updates can share its packet
 * @param maxSends maximum number of times that a node sends one update, 0 to 64; zero
 * switches off rumors and broadcasts. Updates then spread only when nodes compare their
 * member tables, which takes many seconds
 * @param maxTrafficPerSecond maximum bytes of membership updates sent per second, 1,024
 * or more; updates that ride on probes count, too. While many members start at once, the
 * node may send up to seven times as much. Broadcasts have their own limit, which is four
 * times as high
 * @param crossZoneShare share of the update packets that may go to members of other
 * zones, from 0.01 to 1; with 1, zones do not matter. If the node's zone has few members,
 * the node sends a larger share to other zones, so that its updates almost always get
 * there
 */
public record DisseminationSettings(Duration gossipInterval, int gossipFanout, int eagerFanout, Duration eagerDelay,
		int maxSends, int maxTrafficPerSecond, double crossZoneShare) {

	public static final DisseminationSettings DEFAULTS = new DisseminationSettings(Duration.ofMillis(200), 2, 3,
			Duration.ofMillis(5), 8, 20 * 1024, 0.25);

	public DisseminationSettings withGossipInterval(Duration gossipInterval) {
		return new DisseminationSettings(gossipInterval, this.gossipFanout, this.eagerFanout, this.eagerDelay,
				this.maxSends, this.maxTrafficPerSecond, this.crossZoneShare);
	}

	public DisseminationSettings withGossipFanout(int gossipFanout) {
		return new DisseminationSettings(this.gossipInterval, gossipFanout, this.eagerFanout, this.eagerDelay,
				this.maxSends, this.maxTrafficPerSecond, this.crossZoneShare);
	}

	public DisseminationSettings withEagerFanout(int eagerFanout) {
		return new DisseminationSettings(this.gossipInterval, this.gossipFanout, eagerFanout, this.eagerDelay,
				this.maxSends, this.maxTrafficPerSecond, this.crossZoneShare);
	}

	public DisseminationSettings withEagerDelay(Duration eagerDelay) {
		return new DisseminationSettings(this.gossipInterval, this.gossipFanout, this.eagerFanout, eagerDelay,
				this.maxSends, this.maxTrafficPerSecond, this.crossZoneShare);
	}

	public DisseminationSettings withMaxSends(int maxSends) {
		return new DisseminationSettings(this.gossipInterval, this.gossipFanout, this.eagerFanout, this.eagerDelay,
				maxSends, this.maxTrafficPerSecond, this.crossZoneShare);
	}

	public DisseminationSettings withMaxTrafficPerSecond(int maxTrafficPerSecond) {
		return new DisseminationSettings(this.gossipInterval, this.gossipFanout, this.eagerFanout, this.eagerDelay,
				this.maxSends, maxTrafficPerSecond, this.crossZoneShare);
	}

	public DisseminationSettings withCrossZoneShare(double crossZoneShare) {
		return new DisseminationSettings(this.gossipInterval, this.gossipFanout, this.eagerFanout, this.eagerDelay,
				this.maxSends, this.maxTrafficPerSecond, crossZoneShare);
	}

}
