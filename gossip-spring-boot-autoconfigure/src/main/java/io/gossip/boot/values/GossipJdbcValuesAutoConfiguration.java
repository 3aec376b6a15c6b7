package io.gossip.boot.values;

import javax.sql.DataSource;

import io.gossip.boot.GossipDataSource;
import io.gossip.boot.GossipNodeBuilderCustomizer;
import io.gossip.boot.jdbc.JdbcTable;
import io.gossip.boot.properties.LifecycleProperties;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.node.GossipNode;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that saves the cluster values in the
 * application's database if {@code gossip.values.store} is {@code jdbc}. The setting is
 * no condition, so that it can still be changed after processing ahead of time.
 */
@AutoConfiguration(afterName = "io.gossip.boot.autoconfigure.GossipAutoConfiguration")
@ConditionalOnClass({ GossipNode.class, DataSource.class })
@ConditionalOnBean({ GossipConfig.class, LifecycleProperties.class })
@ImportRuntimeHints(GossipJdbcValuesAutoConfiguration.SchemaHints.class)
public final class GossipJdbcValuesAutoConfiguration {

	GossipJdbcValuesAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipJdbcValues")
	GossipNodeBuilderCustomizer gossipJdbcValues(@GossipDataSource ObjectProvider<DataSource> qualified,
			ObjectProvider<DataSource> main, GossipConfig config, LifecycleProperties properties,
			ConfigurableListableBeanFactory beans) {
		return (builder) -> {
			if (config.get(Settings.VALUES_STORE) != ValueStorage.JDBC) {
				return;
			}
			DataSource dataSource = JdbcTable.choose(qualified, main, Settings.VALUES_STORE.name(), "'jdbc'");
			// The pool must stay open until the last values have been saved.
			for (String pool : beans.getBeanNamesForType(DataSource.class)) {
				beans.registerDependentBean(pool, "gossipJdbcValues");
			}
			builder
				.database(new JdbcValueStore(dataSource, config.get(Settings.CLUSTER), properties.createsValueTable()));
		};
	}

	/** Adds {@code schema.sql}, which creates the table, to native images. */
	static class SchemaHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources().registerPattern("io/gossip/boot/values/schema.sql");
		}

	}

}
