package io.gossip.boot.autoconfigure;

import java.util.Arrays;

import io.gossip.GossipCluster;
import io.gossip.boot.LocalMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * If an application defines {@link GossipCluster} beans itself, logs which features of
 * the library do not work with them, and what to do.
 */
final class OwnClusterBeans implements SmartInitializingSingleton {

	private static final Logger LOGGER = LoggerFactory.getLogger(OwnClusterBeans.class);

	private final ListableBeanFactory beans;

	OwnClusterBeans(ListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		String[] names = this.beans.getBeanNamesForType(GossipCluster.class);
		if (names.length > 1 && this.beans.getBeanProvider(GossipCluster.class).getIfUnique() == null) {
			LOGGER.warn(
					"There are {} GossipCluster beans: {}. None of them is started, and there are no events, health,"
							+ " metrics and endpoint. Mark the one that the application should use as @Primary.",
					names.length, String.join(", ", Arrays.asList(names)));
		}
		else if (names.length == 1 && this.beans.getBeanNamesForType(LocalMetadata.class).length == 0) {
			LOGGER.info("The GossipCluster bean '{}' is the application's own, so the gossip.* properties do not apply."
					+ " To change the node that the library configures, define a GossipNodeBuilderCustomizer"
					+ " instead.", names[0]);
		}
	}

}
