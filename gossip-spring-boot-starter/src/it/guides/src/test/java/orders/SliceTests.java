package orders;

import io.gossip.GossipCluster;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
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

}
