package orders;

import io.gossip.GossipCluster;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.values.GossipValuesAutoConfiguration;
import orders.Sharing.CheckoutSettings;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

// docs: @ImportAutoConfiguration
@Import(Rack.class)
class SliceTests {

	@Test
	void aSliceThatImportsTheAutoConfigurationHasAClusterOfOne(@Autowired GossipCluster cluster) {
		assertThat(cluster.view().size()).isOne();
		assertThat(cluster.ownership().owns("importer")).isTrue();
		cluster.values().put("checkout.flow", "new");
		assertThat(cluster.values().get("checkout.flow")).contains("new");
	}

	@Test
	void aSliceBindsFlagsToARecord(@Autowired GossipCluster cluster, @Autowired TypedValues typedValues) {
		cluster.values().put("checkout.limit", "7");
		assertThat(typedValues.bind("checkout", CheckoutSettings.class).get().limit()).isEqualTo(7);
	}

}
