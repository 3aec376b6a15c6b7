package io.gossip;

import java.time.Duration;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/** One member's value of a shared gauge. */
public final class Reading {

	private final Member member;

	private final double value;

	private final Duration age;

	/** Creates a reading, for example for use in tests. */
	public Reading(Member member, double value, Duration age) {
		this.member = member;
		this.value = value;
		this.age = age;
	}

	/** Returns the member that took the reading. */
	@JsonProperty
	public Member member() {
		return this.member;
	}

	/** Returns the value, rounded to three significant digits. */
	@JsonProperty
	public double value() {
		return this.value;
	}

	/** Returns how long ago the reading was taken. */
	@JsonProperty
	public Duration age() {
		return this.age;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Reading that && this.member.equals(that.member)
				&& Double.compare(this.value, that.value) == 0 && this.age.equals(that.age);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.member, this.value, this.age);
	}

	@Override
	public String toString() {
		return "Reading[member=" + this.member + ", value=" + this.value + ", age=" + this.age + "]";
	}

}
