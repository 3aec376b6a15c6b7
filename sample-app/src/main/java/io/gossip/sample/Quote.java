package io.gossip.sample;

/**
 * A quote and the node that sent it.
 *
 * @param text the quote
 * @param by the name of the node that answered
 */
public record Quote(String text, String by) {
}
