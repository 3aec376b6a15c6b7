package io.gossip.boot.revocation.jdbc;

import javax.sql.DataSource;

import io.gossip.boot.GossipDataSource;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.jdbc.JdbcTable;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.boot.revocation.GossipRevocationAutoConfiguration;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationStore;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that keeps the revocation list in
 * the application's database if {@code gossip.revocation.store} is {@code jdbc}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class, before = GossipRevocationAutoConfiguration.class,
		afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@ConditionalOnClass(GossipNode.class)
@ConditionalOnSwitch(value = "revocation.store", is = "jdbc")
@ConditionalOnBean({ GossipNode.class, GossipProperties.class })
@ImportRuntimeHints(GossipJdbcRevocationAutoConfiguration.SchemaHints.class)
public final class GossipJdbcRevocationAutoConfiguration {

	GossipJdbcRevocationAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(RevocationStore.class)
	JdbcRevocationStore gossipJdbcStore(@GossipDataSource ObjectProvider<DataSource> qualified,
			ObjectProvider<DataSource> main, GossipNode node, GossipProperties properties) {
		DataSource dataSource = JdbcTable.choose(qualified, main, "revocation.store", "'jdbc'");
		return new JdbcRevocationStore(dataSource, node.config().get(Settings.CLUSTER),
				properties.revocation().jdbc().initializeSchema());
	}

	/** Adds {@code schema.sql}, which creates the table, to native images. */
	static class SchemaHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/gossip/boot/revocation/jdbc/schema.sql");
		}

	}

}
