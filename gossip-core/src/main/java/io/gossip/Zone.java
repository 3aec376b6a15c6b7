package io.gossip;

import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A failure domain, such as an availability zone or a data center. Nodes of one zone tend
 * to fail together, and have a fast network between them.
 *
 * @param name the name, at most 64 bytes of UTF-8, or empty for {@link #NONE}
 */
public record Zone(String name) {

	/** The zone of a node for which no zone is configured. */
	public static final Zone NONE = new Zone("");

	@Override
	@JsonValue
	public String toString() {
		return this.name;
	}

}
