/**
 * A small Spring Boot service that joins a gossip cluster, written to be copied. Each
 * feature is independent of the others, so take only the classes that you need.
 */
@NullMarked
package io.gossip.sample;

import org.jspecify.annotations.NullMarked;
