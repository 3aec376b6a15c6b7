package io.gossip.internal.protocol.membership;

import io.gossip.Zone;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ZoneIndexTests {

	private final ZoneIndex index = new ZoneIndex();

	@Test
	void aZoneKeepsItsNumberAndMissingZonesHaveNumberZero() {
		assertThat(this.index.acquire(Zone.NONE)).isZero();
		assertThat(this.index.acquire(new Zone("a"))).isEqualTo(1);
		assertThat(this.index.acquire(new Zone("b"))).isEqualTo(2);
		assertThat(this.index.acquire(new Zone("a"))).isEqualTo(1);
		assertThat(this.index.zone(2)).isEqualTo(new Zone("b"));
		assertThat(this.index.zone(0)).isEqualTo(Zone.NONE);
	}

	@Test
	void aZoneIsFoundByItsHash() {
		this.index.acquire(new Zone("ab"));
		this.index.acquire(new Zone("ba"));
		assertThat(this.index.ofHash(this.index.hash(1))).isEqualTo(1);
		assertThat(this.index.ofHash(this.index.hash(2))).isEqualTo(2);
		assertThat(this.index.ofHash(42)).isZero();
	}

	@Test
	void zonesBeyondTheLimitCountAsNone() {
		for (int i = 1; i <= ZoneIndex.MAX_ZONES; i++) {
			assertThat(this.index.acquire(new Zone("zone-" + i))).isEqualTo(i);
		}
		assertThat(this.index.acquire(new Zone("one-too-many"))).isZero();
		assertThat(this.index.count()).isEqualTo(ZoneIndex.MAX_ZONES);
	}

	@Test
	void aNumberIsFreeAfterItsLastRecord() {
		int number = this.index.acquire(new Zone("a"));
		long hash = this.index.hash(number);
		this.index.acquire(new Zone("a"));
		this.index.acquire(new Zone("b"));
		this.index.release(number);
		assertThat(this.index.ofHash(hash)).isEqualTo(number);
		this.index.release(number);
		assertThat(this.index.ofHash(hash)).isZero();
		assertThat(this.index.acquire(new Zone("c"))).isEqualTo(number);
	}

}
