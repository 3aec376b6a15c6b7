/**
 * Unstable hooks for framework integrations, such as the Spring Boot starter.
 * Applications do not need them.
 *
 * <p>
 * <b>This package is unstable.</b> It is exempt from the compatibility promise, and may
 * change in any release.
 */
@NullMarked
package io.gossip.spi;

import org.jspecify.annotations.NullMarked;
