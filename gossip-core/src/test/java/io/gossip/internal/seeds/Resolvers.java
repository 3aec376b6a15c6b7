package io.gossip.internal.seeds;

import java.util.function.Supplier;

import io.gossip.config.SeedProvider;

/** Creates resolvers that look names up on the calling thread. */
final class Resolvers {

	private Resolvers() {
	}

	static SeedResolver blocking(SeedProvider provider, SeedResolver.Lookup lookup, SeedResolver.ServiceLookup services,
			Supplier<OwnAddresses> own) {
		return new SeedResolver(provider, lookup, services, own, Runnable::run, () -> {
		});
	}

}
