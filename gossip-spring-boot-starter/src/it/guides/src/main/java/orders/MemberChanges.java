package orders;

import io.gossip.MemberEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;

class MemberChanges {

	private final Logger logger = LoggerFactory.getLogger(MemberChanges.class);

	// docs: void logChange

}
