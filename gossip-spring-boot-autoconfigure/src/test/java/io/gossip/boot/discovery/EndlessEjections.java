package io.gossip.boot.discovery;

import io.gossip.GossipCluster;
import io.gossip.simulator.Simulation;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Replaces the {@link OutlierDetector} by one whose clock stands still, so that a slow
 * test cannot outlast an ejection.
 */
@Configuration(proxyBeanMethods = false)
public class EndlessEjections {

	@Bean
	OutlierDetector outlierDetector(GossipCluster cluster) {
		return new OutlierDetector(cluster::probe, cluster::view,
				Simulation.builder().build().node(0).gossipNode().services());
	}

}
