package io.gossip.boot.seeds;

import javax.sql.DataSource;

import io.gossip.boot.GossipConnectionDetails;
import io.gossip.boot.GossipDataSource;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.jdbc.JdbcTable;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.boot.properties.ConditionalOnSwitch;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Primary;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that finds the seeds in the
 * application's database if {@code gossip.jdbc-seeds.enabled} is true.
 */
@AutoConfiguration(before = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@ConditionalOnSwitch({ "enabled", "jdbc-seeds.enabled" })
@ImportRuntimeHints(GossipJdbcSeedsAutoConfiguration.SchemaHints.class)
public final class GossipJdbcSeedsAutoConfiguration {

	private static final String SETTING = "jdbc-seeds.enabled";

	GossipJdbcSeedsAutoConfiguration() {
	}

	/** It is primary so that a rival leads to the message below, and not to Spring's. */
	@Bean
	@Primary
	JdbcSeeds gossipJdbcSeeds(@GossipDataSource ObjectProvider<DataSource> qualified, ObjectProvider<DataSource> main,
			GossipConfig config, GossipProperties properties, GossipConnectionDetails configured,
			ConfigurableListableBeanFactory beans) {
		DataSource dataSource = JdbcTable.choose(qualified, main, SETTING, "true");
		if (beans.getBeanNamesForType(SeedProvider.class).length > 1) {
			throw new InvalidSettingException(SETTING, "true", "must not be combined with a SeedProvider bean");
		}
		// The pool must stay open until the row has been deleted.
		for (String pool : beans.getBeanNamesForType(DataSource.class)) {
			beans.registerDependentBean(pool, "gossipJdbcSeeds");
		}
		return new JdbcSeeds(
				new SeedTable(dataSource, config.get(Settings.CLUSTER), properties.jdbcSeeds().initializeSchema()),
				configured);
	}

	@Bean
	Withdrawal gossipJdbcSeedsParticipant(JdbcSeeds seeds, GossipNode node) {
		seeds.attach(node);
		return new Withdrawal(seeds);
	}

	/** Deletes the row of this instance before its node leaves. */
	record Withdrawal(JdbcSeeds seeds) implements NodeParticipant {

		@Override
		public void beforeLeave() {
			this.seeds.withdraw();
		}

	}

	/** Adds {@code schema.sql}, which creates the table, to native images. */
	static class SchemaHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/gossip/boot/seeds/schema.sql");
		}

	}

}
