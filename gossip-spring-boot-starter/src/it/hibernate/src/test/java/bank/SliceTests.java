package bank;

import io.gossip.GossipCluster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

@DataJpaTest(properties = "gossip.cache.names=prices")
class SliceTests {

	@Test
	void aSliceStartsWithoutAClusterAndWithoutTheRecipe(@Autowired ApplicationContext context) {
		assertThat(context.getBeanNamesForType(GossipCluster.class)).isEmpty();
		assertThat(context.getBeanNamesForType(HibernateEvictions.class)).isEmpty();
	}

}
