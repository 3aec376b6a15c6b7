package io.gossip.internal.runtime;

/**
 * Figures about the listeners of the application.
 *
 * @param queued how many membership events wait for the listeners now
 * @param coalesced how many membership events were merged into others because the
 * listeners were too slow
 * @param listenerErrors how many exceptions the listeners of membership events, messages
 * and cluster values threw
 */
public record EventStatistics(int queued, long coalesced, long listenerErrors) {
}
