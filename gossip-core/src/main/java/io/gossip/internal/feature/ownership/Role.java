package io.gossip.internal.feature.ownership;

import java.util.Locale;
import java.util.Map;

import io.gossip.Member;
import io.gossip.ServiceMetadata;

/** The values of the metadata entry {@link ServiceMetadata#OWNERSHIP}. */
enum Role {

	/** The instance uses neither ownership nor scheduled jobs, and has no such entry. */
	NONE,

	/** The instance never owns anything, and does not count toward a quorum. */
	DECLINED,

	/** The instance takes part in handovers, but cannot own undeclared keys. */
	STANDBY,

	/** The instance can own undeclared keys whenever it is available. */
	KEYS;

	static Role of(Member member) {
		String text = member.metadata().get(ServiceMetadata.OWNERSHIP);
		if (text == null) {
			return NONE;
		}
		return switch (text) {
			case "declined" -> DECLINED;
			case "keys" -> KEYS;
			default -> STANDBY;
		};
	}

	boolean takesPart() {
		return this == STANDBY || this == KEYS;
	}

	void describe(Map<String, String> metadata) {
		if (this != NONE) {
			metadata.put(ServiceMetadata.OWNERSHIP, name().toLowerCase(Locale.ROOT));
		}
	}

}
