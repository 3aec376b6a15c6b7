package io.gossip.boot.autoconfigure;

import io.gossip.node.GossipNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Logs what does not work if the application defines {@link GossipNode} beans itself, and
 * what to do about it.
 */
final class CustomNodeNotice implements SmartInitializingSingleton {

	private static final Logger LOGGER = LoggerFactory.getLogger(CustomNodeNotice.class);

	private final ListableBeanFactory beans;

	private final boolean isAutoConfigured;

	CustomNodeNotice(ListableBeanFactory beans, boolean isAutoConfigured) {
		this.isAutoConfigured = isAutoConfigured;
		this.beans = beans;
	}

	@Override
	public void afterSingletonsInstantiated() {
		String[] names = this.beans.getBeanNamesForType(GossipNode.class);
		if (names.length > 1 && this.beans.getBeanProvider(GossipNode.class).getIfUnique() == null) {
			LOGGER.warn(
					"There are {} GossipNode beans: {}. None of them is started, and there are no events, health,"
							+ " metrics or endpoint. Mark the one that the application should use as @Primary.",
					names.length, String.join(", ", names));
		}
		else if (names.length == 1 && !this.isAutoConfigured) {
			LOGGER.info("The GossipNode bean '{}' is the application's own, so the gossip.* properties do not"
					+ " configure it. To change the auto-configured node instead, define a"
					+ " GossipNodeBuilderCustomizer.", names[0]);
		}
	}

}
