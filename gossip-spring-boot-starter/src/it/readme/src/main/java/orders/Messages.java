package orders;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.JsonCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/**
 * Code blocks of the documents about members and topics. The build puts each block in
 * place of the {@code // docs:} comment that has its words.
 */
@Configuration(proxyBeanMethods = false)
class Messages {

	private final Logger logger = LoggerFactory.getLogger(Messages.class);

	void tell(Topic<Price> prices, Member member) {
		// docs: prices.send(
	}

	void changeMetadata(GossipCluster cluster) {
		// docs: cluster.updateMetadata(
	}

	void use(GossipCluster cluster) {
		// docs: cluster.view().members();
	}

	void logMembers(GossipCluster cluster) {
		// docs: for (Member member
	}

	// docs: TopicMessage<Price> message

	// docs: MessagesMissed event

	record Price(String item, int cents) {
	}

}
