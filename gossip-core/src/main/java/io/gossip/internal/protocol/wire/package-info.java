/**
 * The wire format: message types, the encoder, the decoder, and the reader and writer
 * that they use. The decoder validates a whole packet before it calls the handler. Uses
 * {@code io.gossip} and {@code io.gossip.internal.protocol}. PROTOCOL.md describes the
 * format.
 */
@NullMarked
package io.gossip.internal.protocol.wire;

import org.jspecify.annotations.NullMarked;
