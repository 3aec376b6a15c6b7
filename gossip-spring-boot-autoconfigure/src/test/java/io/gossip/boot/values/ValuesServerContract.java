package io.gossip.boot.values;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;

import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Adds what must hold while a database server refuses writes or somebody locks the table.
 */
abstract class ValuesServerContract extends JdbcValuesContract {

	/** Returns a statement that keeps readers out of the table until the session ends. */
	abstract String tableLock();

	/** Returns a URL whose sessions may only read. */
	abstract String readOnlyUrl();

	@Test
	void aLockedTableBlocksNoChangeAndGetsItAfterwards() throws Exception {
		ConfigurableApplicationContext context = start();
		save(context, "sms", "on");
		try (Connection operator = DriverManager.getConnection(url());
				Statement statement = operator.createStatement()) {
			operator.setAutoCommit(false);
			statement.execute(tableLock());
			assertThat(change(context, "sms", "off")).contains("has not finished within 2 s");
			assertThat(values(context).get("sms")).contains("off");
			awaitWarning(context, "holds a lock");
		}
		awaitNoWarning(context);
		assertThat(whenReady(start())).containsEntry("sms", "off");
	}

	@Test
	void aReadOnlyDatabaseGivesItsValuesAndReportsOnlyAChange() {
		save(start(), "sms", "off");
		ConfigurableApplicationContext reader = start("--test.url=" + readOnlyUrl());
		assertThat(whenReady(reader)).containsEntry("sms", "off");
		assertThat(TestNode.relevantWarnings(reader)).isEmpty();
		assertThat(change(reader, "sms", "on")).isNotNull();
		awaitWarning(reader, "are unsaved");
	}

}
