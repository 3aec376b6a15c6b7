package io.gossip.internal.monitor;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.Address;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.support.Warnings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class NodeLogTests {

	private final AtomicLong nowNanos = new AtomicLong();

	private final Warnings warnings = new Warnings(this.nowNanos::get, () -> "node");

	private final NodeLog log = new NodeLog("node", "orders", Address.ofIpv4(0x7F000001, 1), true, this.warnings);

	@Test
	void aRefusedCertificateIsAWarningUntilItIsReplaced() {
		this.log.certificateRefused(new InvalidSettingException("security.ssl.bundle", "old", "must be new"));
		this.nowNanos.addAndGet(TimeUnit.DAYS.toNanos(365));
		assertThat(this.warnings.texts()).hasSize(1);
		this.log.certificateReplaced(Instant.EPOCH);
		assertThat(this.warnings.texts()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aNodeWithAKeyWarnsWhileItAcceptsPlaintext(boolean acceptsPlaintext) {
		GossipConfig config = GossipConfig.builder()
			.set(Settings.KEY, "q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=")
			.set(Settings.ACCEPT_PLAINTEXT, acceptsPlaintext)
			.build();
		this.log.listening(Address.ofIpv4(0x7F000001, 1), config);
		assertThat(this.warnings.texts()).hasSize(acceptsPlaintext ? 1 : 0)
			.allMatch((text) -> text.contains("not protected yet"));
	}

}
