package shop;

import java.util.List;

import org.junit.jupiter.api.Test;
import shop.Prices.Price;

import org.springframework.cache.Cache;

import static org.assertj.core.api.Assertions.assertThat;
import static shop.TwoInstances.cache;

/** Tests the guide's blocks for a fill and a change. */
class PricesTests {

	private final Prices prices = new Prices(new Prices.Repository());

	@Test
	void eachInstanceLoadsOnceAndOnlyTheOtherLoadsAgainAfterAChange() {
		try (TwoInstances shop = new TwoInstances(TwoInstances.Shop.class)) {
			this.prices.repository().save(new Price("tea", 300));
			assertThatBothRead(shop, 300);
			assertThat(this.prices.repository().queries).isEqualTo(2);
			this.prices.change(cache(shop.one, "prices"), new Price("tea", 350));
			assertThatBothRead(shop, 350);
			assertThat(this.prices.repository().queries).isEqualTo(3);
		}
	}

	private void assertThatBothRead(TwoInstances shop, int cents) {
		for (int round = 0; round < 3; round++) {
			for (Cache cache : List.of(cache(shop.one, "prices"), cache(shop.two, "prices"))) {
				shop.awaitEvictions("prices");
				assertThat(this.prices.find(cache, "tea").cents()).isEqualTo(cents);
			}
		}
	}

}
