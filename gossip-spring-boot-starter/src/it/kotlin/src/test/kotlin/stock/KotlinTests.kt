package stock

import io.gossip.ClusterValues
import io.gossip.boot.JsonCodec
import io.gossip.boot.TypedValues
import io.gossip.node.GossipNode
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.getBean
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.runApplication
import org.springframework.cache.CacheManager
import org.springframework.cache.concurrent.ConcurrentMapCacheManager
import org.springframework.context.annotation.Bean

data class Stock(val isAvailable: Boolean)

sealed class Change(val item: String) {

	class Sold(item: String, val count: Int) : Change(item)

	data object Cleared : Change("all")

}

@JvmRecord
data class Checkout(val limit: Int)

@EnableAutoConfiguration
class Shop {

	@Bean
	fun cacheManager(): CacheManager = ConcurrentMapCacheManager()

}

class KotlinTests {

	@Test
	fun aDataClassSurvivesTheJsonCodec() {
		val codec = JsonCodec.of(Stock::class.java)
		assertThat(codec.decode(codec.encode(Stock(true)))).isEqualTo(Stock(true))
	}

	@Test
	fun aSealedClassWithAPropertyAndAnObjectSurvivesTheJsonCodec() {
		val codec = JsonCodec.of(Change::class.java)
		val sold = codec.decode(codec.encode(Change.Sold("tea", 2))) as Change.Sold
		assertThat(sold.item to sold.count).isEqualTo("tea" to 2)
		assertThat(codec.decode(codec.encode(Change.Cleared))).isSameAs(Change.Cleared)
	}

	@Test
	fun aJvmRecordCanBeBoundToValuesAndSentAsACacheKey() {
		runApplication<Shop>("--gossip.enabled=false", "--gossip.cache.names=prices", "--checkout.limit=1").use { context ->
			val checkout = context.getBean<TypedValues>().bind("checkout", Checkout::class.java)
			context.getBean<ClusterValues>().put("checkout.limit", "5")
			assertThat(checkout.get()).isEqualTo(Checkout(5))

			context.getBean<CacheManager>().getCache("prices")!!.evict(Checkout(5))
			assertThat(context.getBean<GossipNode>().diagnostics().status().warnings()).isEmpty()
		}
	}

}
