/**
 * The types that a Spring Boot application implements, calls or listens for. The
 * application itself uses the cluster through {@link io.gossip.GossipCluster},
 * {@link io.gossip.ClusterValues}, {@link io.gossip.Gauges},
 * {@link io.gossip.ClusterJobs} and {@link io.gossip.Ownership}, which are all beans.
 *
 * <h2>Configuration</h2>
 * <p>
 * On a single host, no property is required. {@link io.gossip.config.Settings} and
 * {@link io.gossip.boot.autoconfigure.GossipProperties} describe them all.
 *
 * <pre>
 * gossip.seeds=host-a,host-b:7946
 * gossip.cluster=production
 * # The name must differ between instances that run at the same time.
 * gossip.node.name=orders-${HOSTNAME}
 * gossip.node.metadata.version=2
 * gossip.transport.port=7946
 * gossip.security.key=${CLUSTER_KEY}
 * </pre>
 *
 * <h2>Application events</h2>
 * <p>
 * An {@code @EventListener} method can take any {@link io.gossip.MemberEvent} or
 * {@link io.gossip.NodeEvent}, {@link io.gossip.ClusterValueChanged},
 * {@link io.gossip.OwnerChanged} for the keys passed to
 * {@link io.gossip.Ownership#watch(String)}, and
 * {@link io.gossip.revocation.RevocationEvent}. For each {@link io.gossip.Topic} that is
 * a bean, it can take a {@link io.gossip.TopicMessage} with the bean's payload type, and
 * {@link io.gossip.MessagesMissed}; see {@link io.gossip.boot.JsonCodec} for an example.
 *
 * <p>
 * Events are published on the node's background threads, from the refresh of the context
 * until the web server and the other beans have been stopped. They bypass a custom
 * {@code ApplicationEventMulticaster} and its error handler, because its executor could
 * reorder them and because one listener's exception must not hide an event from the
 * others. Like all Spring events, they reach the parents of the context that defines the
 * node or the topic, but not its children.
 */
@NullMarked
package io.gossip.boot;

import org.jspecify.annotations.NullMarked;
