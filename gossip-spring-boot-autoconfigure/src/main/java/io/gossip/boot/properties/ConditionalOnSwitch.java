package io.gossip.boot.properties;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import io.gossip.Internal;

import org.springframework.context.annotation.Conditional;

/**
 * Matches if the named {@link BuildTimeSwitches} have the expected value. Spring Boot's
 * own conditions compare the text of a property, and would therefore disagree with
 * {@code GossipProperties} about {@code yes} or a trailing blank.
 *
 * @hidden
 */
@Internal
@Retention(RetentionPolicy.RUNTIME)
@Conditional(BuildTimeSwitches.OnSwitch.class)
public @interface ConditionalOnSwitch {

	/** The names without the prefix {@code gossip.}, all of which must match. */
	String[] value();

	/** The expected value, in lower case and with dashes. */
	String is() default "true";

}
