package io.gossip.internal.protocol.send;

import java.util.stream.Stream;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.Lifecycle;
import io.gossip.internal.protocol.Timers;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.TestKeys.KEY;
import static org.assertj.core.api.Assertions.assertThat;

class ByteBudgetsTests {

	private static final long MILLI = 1_000_000L;

	private final Counters counters = new Counters();

	private final Lifecycle lifecycle = new Lifecycle(new Timers());

	private final ByteBudgets budgets = new ByteBudgets(GossipConfig.builder()
		.set(AdvancedSettings.MAX_RUMOR_TRAFFIC, 100_000)
		.set(AdvancedSettings.MAX_SYNC_TRAFFIC, 10_000)
		.build(), this.counters, this.lifecycle);

	@Test
	void theBytesGrantedNeverExceedTheRateTheBurstAndOnePacket() {
		int bulk = 0;
		int news = 0;
		for (int milli = 0; milli < 10_000; milli++) {
			if (this.budgets.grantsBulk(milli * MILLI)) {
				this.budgets.spendBulk(milli * MILLI, 972);
				bulk += 1000;
			}
			if (this.budgets.grantsRumors(milli * MILLI)) {
				this.budgets.spendRumors(milli * MILLI, 1000);
				news += 1000;
			}
		}
		assertThat(bulk).isBetween(100_000, 100_000 + 4_096 + 1_000);
		assertThat(news).isBetween(1_000_000, 1_000_000 + 25_000 + 1_000);
	}

	@Test
	void requestsForSharesDelayUpdatesByAboutASecondAtMost() {
		for (int request = 0; request < 10_000; request++) {
			this.budgets.spendShare(0, 300);
		}
		assertThat(this.budgets.grantsRumors(990 * MILLI)).isFalse();
		assertThat(this.budgets.grantsRumors(1010 * MILLI)).isTrue();
	}

	@Test
	void piggybackedBytesNeverExceedTheRateTheBurstAndOnePacket() {
		int news = 0;
		int messages = 0;
		for (int milli = 0; milli < 10_000; milli++) {
			if (this.budgets.grantsRumors(milli * MILLI)) {
				this.budgets.spendRumors(milli * MILLI, 1000);
				news += 1000;
			}
			if (this.budgets.grantsMessages(milli * MILLI)) {
				this.budgets.spendMessages(milli * MILLI, 1000);
				messages += 1000;
			}
		}
		assertThat(news).isBetween(1_000_000, 1_000_000 + 25_000 + 1_000);
		assertThat(messages).isBetween(4_000_000, 4_000_000 + 100_000 + 1_000);
		assertThat(drops()).contains(DropReason.RUMOR_BUDGET, DropReason.MESSAGE_BUDGET);
	}

	@Test
	void piggybackedBytesDelayTheNextRumorPackets() {
		this.budgets.spendRumors(0, 40_000);
		assertThat(this.budgets.grantsRumors(0)).isFalse();
		assertThat(this.budgets.grantsRumors(149 * MILLI)).isFalse();
		assertThat(this.budgets.grantsRumors(151 * MILLI)).isTrue();
	}

	@Test
	void probesShrinkTheRumorBudgetSoThatTheTotalStaysTheSame() {
		assertThat(newsBesideProbes(50) + 50 * 10_000).isBetween(1_000_000, 1_000_000 + 25_000 + 1_000);
	}

	@Test
	void probesShrinkTheRumorBudgetByAtMostHalf() {
		assertThat(newsBesideProbes(1000)).isBetween(500_000 - 12_500, 500_000 + 25_000 + 1_000);
	}

	@Test
	void theEncryptionOverheadOfProbesIsPaidFromTheBudgetForUpdates() {
		ByteBudgets encrypted = new ByteBudgets(
				GossipConfig.builder().set(AdvancedSettings.MAX_RUMOR_TRAFFIC, 100_000).set(Settings.KEY, KEY).build(),
				new Counters(), this.lifecycle);
		int encryption = 10_000 / 25 * 35;
		assertThat(newsBesideProbes(this.budgets, 40) - newsBesideProbes(encrypted, 40)).isBetween(encryption - 1_000,
				encryption + 1_000);
	}

	private int newsBesideProbes(int probesPerSecond) {
		return newsBesideProbes(this.budgets, probesPerSecond);
	}

	/**
	 * Returns the bytes of rumors that are granted in ten seconds beside the given number
	 * of probes of 1,000 bytes.
	 */
	private static int newsBesideProbes(ByteBudgets budgets, int probesPerSecond) {
		int news = 0;
		for (int milli = 0; milli < 10_000; milli++) {
			if (milli % (1000 / probesPerSecond) == 0) {
				budgets.spendProbe(milli * MILLI, 972);
			}
			if (budgets.grantsRumors(milli * MILLI)) {
				budgets.spendRumors(milli * MILLI, 1000);
				news += 1000;
			}
		}
		return news;
	}

	@Test
	void delayedPacketsAreCounted() {
		this.budgets.spendBulk(0, 10_000);
		assertThat(this.budgets.grantsRumors(0)).isTrue();
		assertThat(this.budgets.grantsBulk(0)).isFalse();
		this.budgets.spendRumors(0, 100_028);
		assertThat(this.budgets.grantsRumors(0)).isFalse();
		assertThat(drops()).containsExactlyInAnyOrder(DropReason.BULK_BUDGET, DropReason.RUMOR_BUDGET);
		assertThat(this.budgets.grantsRumors(2000 * MILLI)).isTrue();
		assertThat(this.budgets.grantsBulk(2000 * MILLI)).isTrue();
	}

	@Test
	void aFullTransportStopsAntiEntropyAtOnceAndRumorsAfterAGossipInterval() {
		this.budgets.onWritable(0, false);
		assertThat(this.budgets.grantsBulk(0)).isFalse();
		assertThat(this.budgets.grantsRumors(199 * MILLI)).isTrue();
		this.budgets.onWritable(100 * MILLI, false);
		assertThat(this.budgets.grantsRumors(200 * MILLI)).isFalse();
		this.budgets.onWritable(300 * MILLI, true);
		assertThat(this.budgets.grantsRumors(300 * MILLI)).isTrue();
		assertThat(this.budgets.grantsBulk(300 * MILLI)).isTrue();
	}

	@Test
	void aNodeMaySendSevenTimesAsMuchWhileMostMembersHaveJustStarted() {
		this.lifecycle.joined(0);
		start(70, 0, 100);
		assertThat(this.budgets.isForming(0)).isTrue();
		assertThat(newsOfASecond(0)).isBetween(650_000, 700_000 + 7 * 25_000 + 1_000);
		assertThat(this.budgets.isForming(30_000 * MILLI)).isFalse();
		assertThat(newsOfASecond(31_000)).isLessThan(100_000 + 25_000 + 1_000);
	}

	@Test
	void aNodeMaySendHalfOfThatIfATenthHasJustStartedOrItStillJoinsItself() {
		start(100, 0, 100);
		assertThat(this.budgets.isForming(0)).as("before it has joined").isFalse();
		assertThat(newsOfASecond(0)).isBetween(325_000, 350_000 + 4 * 25_000 + 1_000);
		this.lifecycle.joined(0);
		start(110, 60_000, 1000);
		assertThat(this.budgets.isForming(60_000 * MILLI)).isFalse();
		assertThat(newsOfASecond(60_000)).isBetween(325_000, 350_000 + 4 * 25_000 + 1_000);
	}

	@Test
	void fewStartsAndMembersThatStartedLongAgoDoNotRaiseTheBudgets() {
		this.lifecycle.joined(0);
		start(15, 60_000, 15);
		assertThat(newsOfASecond(60_000)).isLessThanOrEqualTo(100_000 + 25_000 + 1_000);
		for (int member = 0; member < 1000; member++) {
			this.budgets.onMember(120_000 * MILLI, 60_000 * MILLI, 1000, true);
		}
		assertThat(newsOfASecond(120_000)).isLessThanOrEqualTo(100_000 + 25_000 + 1_000);
	}

	@Test
	void snapshotsDelayUpdatesOnlyIfTheirBudgetIsRaised() {
		this.lifecycle.joined(0);
		this.budgets.spendSnapshot(0, 100_000);
		assertThat(this.budgets.grantsRumors(0)).isTrue();
		start(100, 0, 1000);
		this.budgets.spendSnapshot(0, 100_000);
		assertThat(this.budgets.grantsRumors(0)).isFalse();
	}

	private void start(int starts, int atMilli, int members) {
		for (int member = 0; member < starts; member++) {
			this.budgets.onMember(atMilli * MILLI, atMilli * MILLI, members, true);
		}
	}

	private int newsOfASecond(int fromMilli) {
		return news(fromMilli, fromMilli + 1000);
	}

	private int news(int fromMilli, int untilMilli) {
		int news = 0;
		for (int milli = fromMilli; milli < untilMilli; milli++) {
			while (this.budgets.grantsRumors(milli * MILLI)) {
				this.budgets.spendRumors(milli * MILLI, 1000);
				news += 1000;
			}
		}
		return news;
	}

	/** Returns each reason as often as it was counted. */
	private Stream<DropReason> drops() {
		return Stream.of(DropReason.values())
			.flatMap((reason) -> Stream.generate(() -> reason).limit(this.counters.drops(reason)));
	}

}
