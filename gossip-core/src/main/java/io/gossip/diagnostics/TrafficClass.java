package io.gossip.diagnostics;

/** The purpose of a packet. Byte limits and metrics are kept for each traffic class. */
public enum TrafficClass {

	/** Failure detection. These packets are never delayed. */
	PROBE,

	/** Membership updates and messages of the application. */
	RUMOR,

	/**
	 * Joins, and the comparison of member tables (anti-entropy). These packets are the
	 * first to be delayed.
	 */
	BULK

}
