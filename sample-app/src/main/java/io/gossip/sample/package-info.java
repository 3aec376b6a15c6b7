/**
 * An application that is a member of a cluster, and a demo of three of them in one JVM.
 *
 * <p>
 * {@code SampleApplication}, {@code application.yml} and, for calls by the name of a
 * service, {@code QuoteClientConfiguration}, {@code QuoteClient} and
 * {@code QuoteController} are meant to be copied. These classes use only
 * {@code io.gossip}, Spring and the JDK. {@code ClusterDemo} and the classes named
 * {@code Demo...} are only needed for the demo. Two of them also use
 * {@code io.gossip.internal.protocol}, to pause a node and to forge packets.
 */
@NullMarked
package io.gossip.sample;

import org.jspecify.annotations.NullMarked;
