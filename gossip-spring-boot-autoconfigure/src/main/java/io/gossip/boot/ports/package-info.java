/** Publishes the ports of the web, gRPC and RSocket servers as metadata of the node. */
@NullMarked
package io.gossip.boot.ports;

import org.jspecify.annotations.NullMarked;
