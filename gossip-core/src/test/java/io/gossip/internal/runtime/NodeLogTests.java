package io.gossip.internal.runtime;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class NodeLogTests {

	private final AtomicLong nowNanos = new AtomicLong();

	private final NodeWarnings warnings = new NodeWarnings(this.nowNanos::get);

	private final NodeLog log = new NodeLog("node", "orders", Address.ofIpv4(0x7F000001, 1), this.warnings,
			this.nowNanos::get);

	private final NetworkLog network = new NetworkLog(this.log, this.warnings, this.nowNanos::get);

	@Test
	void aRefusedNameAndARefusedCertificateAreStillWarningsAfterAYear() {
		this.log.nameTaken();
		this.log.certificateRefused(new InvalidSettingException("security.ssl.bundle", "old", "must be new"));
		this.nowNanos.addAndGet(TimeUnit.DAYS.toNanos(365));
		assertThat(this.warnings.sentences()).hasSize(2);
	}

	@Test
	void healthChecksNameUnsteadyMembersForTenMinutes() {
		this.network.onUnsteadyMembers(List.of(Member.of("orders-7", "10.0.0.7:7946")));
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(9));
		assertThat(this.warnings.sentences()).singleElement().asString().contains("orders-7");
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(2));
		assertThat(this.warnings.sentences()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aSuspectedNodeBlamesPausesOnlyIfItHasPaused(boolean hasPaused) {
		if (hasPaused) {
			this.network.onStall(TimeUnit.SECONDS.toNanos(3));
		}
		IntStream.rangeClosed(1, 3).forEach(this.network::onSelfRefuted);
		assertThat(this.warnings.sentences()).singleElement()
			.matches((text) -> text.contains("garbage collection") == hasPaused);
	}

	@Test
	void anUnreachableAddressExplainsTheSuspicions() {
		this.network.onAddressUnreachable(Address.parse("10.0.0.11:7946"), Address.parse("127.0.0.6:40000"), false);
		IntStream.rangeClosed(1, 3).forEach(this.network::onSelfRefuted);
		this.network.onUnsteadyMembers(List.of(Member.of("orders-7", "10.0.0.7:7946")));
		assertThat(this.warnings.sentences()).singleElement()
			.asString()
			.startsWith("10.0.0.11:7946 cannot reach this node");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aNodeWithAKeyWarnsWhileItAcceptsPlaintext(boolean acceptsPlaintext) {
		GossipConfig config = GossipConfig.builder()
			.set(Settings.KEY, "q3Jk0b5m8VnXc2PzR7tYw1LsD9fGh4AeU6iO0xNvBjM=")
			.set(Settings.ACCEPT_PLAINTEXT, acceptsPlaintext)
			.build();
		try (CapturedLog captured = new CapturedLog()) {
			this.log.listening(Address.ofIpv4(0x7F000001, 1), config);
			assertThat(captured.linesWith("not protected yet")).hasSize(acceptsPlaintext ? 1 : 0);
		}
	}

}
