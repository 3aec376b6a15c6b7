package orders;

import java.util.function.Supplier;

import orders.Sharing.CheckoutSettings;

/** Code that is on its way from a flag service to cluster values. */
record MigratingCheckout(FlagService oldFlags, Supplier<CheckoutSettings> settings) {

	// docs: this.oldFlags

	interface FlagService {

		boolean isEnabled(String flag);

	}

}
