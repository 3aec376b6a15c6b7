package io.gossip.sample;

import io.gossip.Member;
import io.gossip.MemberEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Membership changes arrive as application events. Listeners are called one at a time, so
 * hand slow work over to another thread.
 */
@Component
class MembershipListener {

	private static final Logger logger = LoggerFactory.getLogger(MembershipListener.class);

	@EventListener
	void onJoined(MemberEvent.Joined event) {
		Member member = event.member();
		logger.info("Welcome, {} (version {})", member.name(), member.metadata().get("version"));
	}

	/** A graceful shutdown is reported as {@link MemberEvent.Left} instead. */
	@EventListener
	void onFailed(MemberEvent.Failed event) {
		logger.info("Lost {}, which has crashed or is unreachable", event.member().name());
	}

}
