package io.gossip.internal.monitor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.support.Warnings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class NetworkMonitorTests {

	private static final Member FLAPPING = Member.of("orders-7", "10.0.0.7:7946");

	private final AtomicLong nowNanos = new AtomicLong();

	private final Warnings warnings = new Warnings(this.nowNanos::get, () -> "node");

	private final NetworkMonitor monitor = new NetworkMonitor(
			GossipConfig.builder().set(Settings.CLUSTER, "orders").build(), this.warnings, this.nowNanos::get,
			() -> Address.ofIpv4(0x7F000001, 1));

	private void refuteThreeTimes() {
		IntStream.rangeClosed(1, 3).mapToObj(Finding.Refuted::new).forEach(this.monitor::onFinding);
	}

	@Test
	void flappingMembersAreNamedForTenMinutes() {
		this.monitor.onFinding(new Finding.Flapping(List.of(FLAPPING)));
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(9));
		assertThat(this.warnings.texts()).singleElement().asString().contains("orders-7");
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(2));
		assertThat(this.warnings.texts()).isEmpty();
	}

	@Test
	void theWarningAboutAFlappingMemberEndsWithItsProcess() {
		this.monitor.onFinding(new Finding.Flapping(List.of(FLAPPING)));
		this.monitor.onEvent(new MemberEvent.Failed(FLAPPING, 1, false, null, 0, Duration.ZERO));
		assertThat(this.warnings.texts()).hasSize(1);
		this.monitor.onEvent(new MemberEvent.Left(FLAPPING, 2));
		assertThat(this.warnings.texts()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aSuspectedNodeBlamesPausesOnlyIfItHasPaused(boolean hasPaused) {
		if (hasPaused) {
			this.monitor.onFinding(new Finding.Stalled(TimeUnit.SECONDS.toNanos(3)));
		}
		refuteThreeTimes();
		assertThat(this.warnings.texts()).singleElement()
			.matches((text) -> text.contains("garbage collection") == hasPaused);
	}

	@Test
	void anEarlierPauseIsNotBlamedForTheSuspicionsOfAPartition() {
		this.monitor.onFinding(new Finding.Stalled(TimeUnit.SECONDS.toNanos(3)));
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
		refuteThreeTimes();
		assertThat(this.warnings.texts()).singleElement()
			.asString()
			.contains("packet loss")
			.doesNotContain("garbage collection");
	}

	@Test
	void anUnreachableAddressExplainsTheSuspicions() {
		this.monitor.onFinding(new Finding.AddressUnreachable("orders-2", Address.parse("10.0.0.11:7946"),
				Address.parse("127.0.0.6:40000"), false));
		refuteThreeTimes();
		this.monitor.onFinding(new Finding.Flapping(List.of(FLAPPING)));
		assertThat(this.warnings.texts()).singleElement()
			.asString()
			.startsWith("orders-2 at 10.0.0.11:7946 cannot reach this node");
	}

}
