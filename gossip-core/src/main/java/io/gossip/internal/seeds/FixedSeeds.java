package io.gossip.internal.seeds;

import java.util.List;

import io.gossip.config.SeedProvider;

/**
 * The seeds that the user has named, as opposed to those that a provider finds.
 *
 * @param seeds their texts
 */
public record FixedSeeds(List<String> seeds) implements SeedProvider {

}
