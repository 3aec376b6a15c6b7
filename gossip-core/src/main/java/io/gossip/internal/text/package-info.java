/** The rule for names, which settings, the wire format and revocations share. */
@NullMarked
package io.gossip.internal.text;

import org.jspecify.annotations.NullMarked;
