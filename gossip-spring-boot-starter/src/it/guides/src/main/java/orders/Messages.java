package orders;


import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Code blocks of the documents about members and topics. The build puts each block in
 * place of the {@code // docs:} comment that has its words.
 */
@Configuration(proxyBeanMethods = false)
class Messages {

	private final Topic<Price> prices;

	Messages(Topic<Price> prices) {
		this.prices = prices;
	}

	// docs: prices.send(

	void changeMetadata(GossipCluster cluster) {
		// docs: cluster.updateMetadata(
	}

	void use(GossipCluster cluster) {
		// docs: cluster.view().members();
	}

	// docs: MessagesMissed event

	private void reloadAllPrices() {
	}

}
