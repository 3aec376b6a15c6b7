package io.gossip.internal.runtime;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.config.InvalidSettingException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class NodeLogTests {

	private final AtomicLong nowNanos = new AtomicLong();

	private final NodeWarnings warnings = new NodeWarnings(this.nowNanos::get);

	private final NodeLog log = new NodeLog("node", "orders", Address.ofIpv4(0x7F000001, 1), this.warnings,
			this.nowNanos::get);

	@Test
	void aRefusedNameAndARefusedCertificateAreStillWarningsAfterAYear() {
		this.log.nameTaken();
		this.log.certificateRefused(new InvalidSettingException("security.ssl.bundle", "old", "must be new"));
		this.nowNanos.addAndGet(TimeUnit.DAYS.toNanos(365));
		assertThat(this.warnings.sentences()).hasSize(2);
	}

	@Test
	void healthChecksNameUnsteadyMembersForTenMinutes() {
		this.log.onUnsteadyMembers(List.of(Member.of("orders-7", "10.0.0.7:7946")));
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(9));
		assertThat(this.warnings.sentences()).singleElement().asString().contains("orders-7");
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(2));
		assertThat(this.warnings.sentences()).isEmpty();
	}

}
