package io.gossip.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.gossip.simulator.internal.network.SeededRandom;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Exempts a test from the {@linkplain SeededRandom#shifted shift of all seeds}, because
 * it is about one particular run. The test must create its simulation itself, and not in
 * the initializer of a field.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(PinnedSeeds.Extension.class)
public @interface PinnedSeeds {

	/** The reason why no other seed will do. */
	String value();

	/** Removes the shift for the duration of a test. */
	final class Extension implements BeforeEachCallback, AfterEachCallback {

		@Override
		public void beforeEach(ExtensionContext context) {
			context.getStore(Namespace.GLOBAL).put(this, System.clearProperty(SeededRandom.SHIFT_PROPERTY));
		}

		@Override
		public void afterEach(ExtensionContext context) {
			if (context.getStore(Namespace.GLOBAL).get(this) instanceof String shift) {
				System.setProperty(SeededRandom.SHIFT_PROPERTY, shift);
			}
		}

	}

}
