package io.gossip;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** An event that concerns this node itself rather than another member. */
public sealed interface NodeEvent extends ClusterEvent {

	/**
	 * This node has entered a new phase of its lifecycle. An application that builds its
	 * own set of members from {@link MemberEvent}s should clear it at
	 * {@link NodePhase#JOINING}, which is the first phase after every start.
	 *
	 * <p>
	 * A closing Spring context publishes no such event, because its beans are destroyed
	 * before the node leaves. Clean up in a {@code @PreDestroy} method instead.
	 */
	final class PhaseChanged implements NodeEvent {

		private final NodePhase previous;

		private final NodePhase phase;

		/** Creates an event, for example to test a listener. */
		public PhaseChanged(NodePhase previous, NodePhase phase) {
			this.previous = previous;
			this.phase = phase;
		}

		/** Returns the previous phase. */
		@JsonProperty
		public NodePhase previous() {
			return this.previous;
		}

		/** Returns the new phase. */
		@JsonProperty
		public NodePhase phase() {
			return this.phase;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof PhaseChanged that && this.previous == that.previous && this.phase == that.phase;
		}

		@Override
		public int hashCode() {
			return Objects.hash(this.previous, this.phase);
		}

		@Override
		public String toString() {
			return "PhaseChanged[previous=" + this.previous + ", phase=" + this.phase + "]";
		}

	}

	/**
	 * This node is cut off from the cluster. The event is published in two cases:
	 * <ul>
	 * <li>The other members have stopped answering, so that this node is the only live
	 * member in its view.</li>
	 * <li>This node has seeds other than itself, but has not joined through any of them
	 * within the join timeout.</li>
	 * </ul>
	 *
	 * <p>
	 * The event is not published if this node is alone because the last other member has
	 * left the cluster, or because the process of that member has ended.
	 */
	final class Isolated implements NodeEvent {

		/** Creates an event, for example to test a listener. */
		public Isolated() {
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Isolated;
		}

		@Override
		public int hashCode() {
			return "Isolated".hashCode();
		}

		@Override
		public String toString() {
			return "Isolated";
		}

	}

	/** This node is no longer {@linkplain Isolated isolated}. */
	final class Reconnected implements NodeEvent {

		/** Creates an event, for example to test a listener. */
		public Reconnected() {
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Reconnected;
		}

		@Override
		public int hashCode() {
			return "Reconnected".hashCode();
		}

		@Override
		public String toString() {
			return "Reconnected";
		}

	}

	/**
	 * No member of a zone with at least five members answers. They are not declared
	 * failed yet, because the link between the zones may be at fault, but they should not
	 * receive requests.
	 */
	final class ZoneUnreachable implements NodeEvent {

		private final Zone zone;

		/** Creates an event, for example to test a listener. */
		public ZoneUnreachable(Zone zone) {
			this.zone = zone;
		}

		/** Returns the zone. */
		@JsonProperty
		public Zone zone() {
			return this.zone;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof ZoneUnreachable that && this.zone.equals(that.zone);
		}

		@Override
		public int hashCode() {
			return this.zone.hashCode();
		}

		@Override
		public String toString() {
			return "ZoneUnreachable[zone=" + this.zone + "]";
		}

	}

	/**
	 * Members of an unreachable zone answer again, or its last member has been forgotten.
	 */
	final class ZoneReachable implements NodeEvent {

		private final Zone zone;

		/** Creates an event, for example to test a listener. */
		public ZoneReachable(Zone zone) {
			this.zone = zone;
		}

		/** Returns the zone. */
		@JsonProperty
		public Zone zone() {
			return this.zone;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof ZoneReachable that && this.zone.equals(that.zone);
		}

		@Override
		public int hashCode() {
			return this.zone.hashCode();
		}

		@Override
		public String toString() {
			return "ZoneReachable[zone=" + this.zone + "]";
		}

	}

	/**
	 * Another live process uses this node's name, so one of them must stop or be renamed.
	 * The event is repeated once a minute while the conflict lasts.
	 */
	final class NameConflict implements NodeEvent {

		private final Address duplicate;

		/** Creates an event, for example to test a listener. */
		public NameConflict(Address duplicate) {
			this.duplicate = duplicate;
		}

		/** Returns the address of the other process. */
		@JsonProperty
		public Address duplicate() {
			return this.duplicate;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof NameConflict that && this.duplicate.equals(that.duplicate);
		}

		@Override
		public int hashCode() {
			return this.duplicate.hashCode();
		}

		@Override
		public String toString() {
			return "NameConflict[duplicate=" + this.duplicate + "]";
		}

	}

}
