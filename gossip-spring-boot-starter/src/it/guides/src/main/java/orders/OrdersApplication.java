package orders;

import io.gossip.MemberEvent;
import io.gossip.boot.GossipConfigCustomizer;
import io.gossip.boot.MemberMetadataContributor;
import io.gossip.config.Settings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/**
 * An application with code blocks of the documents. The build puts each block in place of
 * the {@code // docs:} comment that has its words.
 */
@SpringBootApplication
public class OrdersApplication {

	private final Logger logger = LoggerFactory.getLogger(OrdersApplication.class);

	public static void main(String[] args) {
		SpringApplication.run(OrdersApplication.class, args);
	}

	@EventListener
	void removed(MemberEvent.Removed event) {
		this.logger.warn("{} is gone", event.member());
	}

	// docs: GossipConfigCustomizer

	// docs: MemberMetadataContributor

}
