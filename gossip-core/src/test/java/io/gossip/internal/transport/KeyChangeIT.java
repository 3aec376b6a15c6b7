package io.gossip.internal.transport;

import java.util.function.UnaryOperator;

import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.RollingDeployment;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;

/** Rolling deployments that change the encryption of a running cluster. */
class KeyChangeIT {

	@AutoClose
	private final RollingDeployment cluster = new RollingDeployment(3);

	private void deploy(UnaryOperator<GossipConfig.Builder> security) {
		this.cluster.replaceAll(security);
		assertThat(this.cluster.count(MemberEvent.Failed.class)).isZero();
	}

	@Test
	void aRunningClusterTurnsEncryptionOnAndOffWithoutAFailure() {
		deploy((open) -> open);
		deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deploy((encrypted) -> encrypted.set(Settings.KEY, KEY));
		deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deploy((open) -> open);
	}

	@Test
	void theKeyOfARunningClusterChangesAndChangesBackWithoutAFailure() {
		deploy((old) -> old.set(Settings.KEY, KEY));
		deploy((both) -> both.set(Settings.KEY, OTHER_KEY).set(Settings.PREVIOUS_KEY, KEY));
		deploy((fresh) -> fresh.set(Settings.KEY, OTHER_KEY));
		deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.PREVIOUS_KEY, OTHER_KEY));
		deploy((old) -> old.set(Settings.KEY, KEY));
	}

	@Test
	void membersThatWereNotDeployedYetArePending() {
		deploy((old) -> old.set(Settings.KEY, KEY));
		GossipNode changed = this.cluster
			.replaceOldest((both) -> both.set(Settings.KEY, OTHER_KEY).set(Settings.PREVIOUS_KEY, KEY));
		assertThat(changed.diagnostics().security().pendingMembers()).containsExactly("node-1", "node-2");
		assertThat(this.cluster.oldest().diagnostics().security().pendingMembers()).as("a node that changes nothing")
			.isEmpty();
	}

}
