package io.gossip.internal.counters;

/** The purpose of a packet. Bandwidth limits and metrics apply per traffic class. */
public enum TrafficClass {

	/** Failure detection. These packets are never delayed. */
	PROBE,

	/** Membership updates and application messages. */
	RUMOR,

	/**
	 * Joins, and the comparison of member tables (anti-entropy). These packets are the
	 * first to be delayed.
	 */
	BULK

}
