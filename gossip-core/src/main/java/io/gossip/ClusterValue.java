package io.gossip;

import java.time.Instant;

/**
 * One of the {@link ClusterValues}, with its origin.
 *
 * @param value the value
 * @param writer the name of the member that set it, cut off after 64 bytes
 * @param time when it was set, by that member's clock
 */
public record ClusterValue(String value, String writer, Instant time) {

}
