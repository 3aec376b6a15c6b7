/**
 * The auto-configuration of key owners: each key, such as the name of a job, has one
 * member as its owner. Uses {@code io.gossip}, {@code io.gossip.internal.ownership} and
 * {@code io.gossip.boot}.
 */
@NullMarked
package io.gossip.boot.autoconfigure.owners;

import org.jspecify.annotations.NullMarked;
