package io.gossip.boot.revocation.zookeeper;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.boot.properties.PropertyCheck;
import io.gossip.boot.revocation.GossipRevocationAutoConfiguration;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationStore;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that keeps the revocation list in
 * ZooKeeper if {@code gossip.revocation.store} is {@code zookeeper}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class, before = GossipRevocationAutoConfiguration.class,
		afterName = "org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration")
@ConditionalOnClass(GossipNode.class)
@ConditionalOnSwitch(value = "revocation.store", is = "zookeeper")
@ConditionalOnBean({ GossipNode.class, GossipProperties.class })
public final class GossipZooKeeperRevocationAutoConfiguration {

	GossipZooKeeperRevocationAutoConfiguration() {
	}

	/** Defines the store, and a client if the application has none. */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(CuratorFramework.class)
	static class ClientConfiguration {

		@Bean(initMethod = "start", destroyMethod = "close")
		@ConditionalOnMissingBean
		CuratorFramework gossipCuratorFramework(GossipProperties properties, Environment environment) {
			new PropertyCheck(environment).check("revocation.zookeeper.connect-string", String.class);
			return ZooKeeperRevocationStore.client(properties.revocation().zookeeper().connectString());
		}

		@Bean
		@ConditionalOnMissingBean(RevocationStore.class)
		ZooKeeperRevocationStore gossipZooKeeperStore(CuratorFramework client, GossipNode node) {
			return new ZooKeeperRevocationStore(client, node.config().get(Settings.CLUSTER));
		}

	}

	/**
	 * Fails the start if the application lacks the library for ZooKeeper. Otherwise,
	 * revocations would be off, and nobody would notice.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingClass("org.apache.curator.framework.CuratorFramework")
	static class MissingConfiguration {

		@Bean
		@ConditionalOnMissingBean
		RevocationStore gossipMissingStore() {
			throw new InvalidSettingException("revocation.store", "'zookeeper'",
					"needs the library org.apache.curator:curator-framework. Add it to the application");
		}

	}

}
