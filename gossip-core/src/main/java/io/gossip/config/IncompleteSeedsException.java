package io.gossip.config;

import java.util.List;

import io.gossip.GossipException;
import io.gossip.Internal;

/**
 * Lets a {@link SeedProvider} supply some seeds although a part of it has failed. The
 * node uses them, but does not conclude from them that it is the first member.
 *
 * @hidden
 */
@Internal
public final class IncompleteSeedsException extends GossipException {

	private static final long serialVersionUID = 1L;

	private final String[] seeds;

	/** Creates an exception whose message says what has failed. */
	public IncompleteSeedsException(String problem, Throwable cause, List<String> seeds) {
		super(problem, cause);
		this.seeds = seeds.toArray(String[]::new);
	}

	/** Returns the seeds that were found. */
	public List<String> seeds() {
		return List.of(this.seeds);
	}

}
