package io.gossip.internal.protocol.membership;

import io.gossip.internal.protocol.wire.WireLimits;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LocalIncarnationTests {

	private final LocalIncarnation versions = new LocalIncarnation();

	@Test
	void eachVersionIsRaisedIndependentlyAndOnlyAsFarAsNeeded() {
		this.versions.raiseAbove(7);
		assertThat(this.versions.incarnation()).isEqualTo(8);
		assertThat(this.versions.contentVersion()).isEqualTo(1);
		this.versions.raiseAbove(7);
		assertThat(this.versions.incarnation()).isEqualTo(8);
		this.versions.contentChanged();
		this.versions.raiseContentAbove(1);
		assertThat(this.versions.contentVersion()).isEqualTo(2);
		this.versions.raiseContentAbove(2);
		assertThat(this.versions.contentVersion()).isEqualTo(3);
		assertThat(this.versions.incarnation()).isEqualTo(8);
	}

	@Test
	void theHighestVersionOnTheWireIsFollowedByTheFirst() {
		this.versions.raiseAbove(WireLimits.MAX_VERSION - 1);
		assertThat(this.versions.incarnation()).isEqualTo(WireLimits.MAX_VERSION);
		this.versions.raiseAbove(WireLimits.MAX_VERSION);
		assertThat(this.versions.incarnation()).isEqualTo(LocalIncarnation.FIRST);
	}

}
