package io.gossip.revocation;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * A change to the revocation list or its availability, as observed by this node. When
 * {@link Revocations} is first started, it emits a {@link Revoked} event for each node
 * that is already revoked. After a restart, it emits only the changes since its last
 * event.
 */
public sealed interface RevocationEvent {

	/**
	 * A node has been revoked. When this event arrives, {@link Revocations#mayCall}
	 * already returns false for it.
	 */
	final class Revoked implements RevocationEvent {

		private final Revocation revocation;

		private final boolean isLocal;

		/** Creates an event, for example to test a listener. */
		public Revoked(Revocation revocation, boolean isLocal) {
			this.revocation = revocation;
			this.isLocal = isLocal;
		}

		/** Returns its entry in the list. */
		@JsonProperty
		public Revocation revocation() {
			return this.revocation;
		}

		/** Returns whether this node itself is revoked. */
		@JsonProperty("isLocal")
		public boolean isLocal() {
			return this.isLocal;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Revoked that && this.revocation.equals(that.revocation)
					&& this.isLocal == that.isLocal;
		}

		@Override
		public int hashCode() {
			return Objects.hash(this.revocation, this.isLocal);
		}

		@Override
		public String toString() {
			return "Revoked[revocation=" + this.revocation + ", isLocal=" + this.isLocal + "]";
		}

	}

	/** A node is no longer revoked. */
	final class Reinstated implements RevocationEvent {

		private final String node;

		private final boolean isLocal;

		/** Creates an event, for example to test a listener. */
		public Reinstated(String node, boolean isLocal) {
			this.node = node;
			this.isLocal = isLocal;
		}

		/** Returns the name of the node. */
		@JsonProperty
		public String node() {
			return this.node;
		}

		/** Returns whether this node itself was reinstated. */
		@JsonProperty("isLocal")
		public boolean isLocal() {
			return this.isLocal;
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Reinstated that && this.node.equals(that.node) && this.isLocal == that.isLocal;
		}

		@Override
		public int hashCode() {
			return Objects.hash(this.node, this.isLocal);
		}

		@Override
		public String toString() {
			return "Reinstated[node=" + this.node + ", isLocal=" + this.isLocal + "]";
		}

	}

	/**
	 * This node has been unable to read the revocation list for {@code max-age}, or since
	 * it started. The last known list still applies.
	 */
	final class Unconfirmed implements RevocationEvent {

		/** Creates an event, for example to test a listener. */
		public Unconfirmed() {
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Unconfirmed;
		}

		@Override
		public int hashCode() {
			return "Unconfirmed".hashCode();
		}

		@Override
		public String toString() {
			return "Unconfirmed";
		}

	}

	/** This node can read the revocation list again. */
	final class Confirmed implements RevocationEvent {

		/** Creates an event, for example to test a listener. */
		public Confirmed() {
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Confirmed;
		}

		@Override
		public int hashCode() {
			return "Confirmed".hashCode();
		}

		@Override
		public String toString() {
			return "Confirmed";
		}

	}

}
