package io.gossip.sample;

/**
 * A quote, together with the instance that served it, which makes load balancing visible.
 *
 * @param text the quote
 * @param by the node name of the instance
 */
public record Quote(String text, String by) {
}
