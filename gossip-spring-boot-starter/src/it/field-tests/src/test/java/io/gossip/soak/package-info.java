/**
 * The soak test, which runs the whole library as real processes through deployments and
 * faults. {@link io.gossip.soak.Operator} disturbs a {@link io.gossip.soak.Platform} that
 * runs instances of {@link io.gossip.soak.ShopApplication}. All of them write to one
 * {@link io.gossip.soak.Journal}, and each {@link io.gossip.soak.Check} then compares the
 * resulting {@link io.gossip.soak.History} with a guarantee of the guides.
 */
package io.gossip.soak;
