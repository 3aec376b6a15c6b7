package io.gossip.boot.values;

import java.util.concurrent.atomic.AtomicReference;

import io.gossip.ClusterValues;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A value changes while a record is being bound for the first time. */
class BindingRaceTests {

	private static final AtomicReference<Runnable> WHILE_BINDING = new AtomicReference<>();

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	@Test
	void aValueThatIsRemovedWhileItIsBoundDoesNotStay() {
		ConfigurableApplicationContext context = this.applications.start(WithTypedValues.class);
		ClusterValues values = context.getBean(ClusterValues.class);
		values.put("shop.flow", "new");
		WHILE_BINDING.set(() -> values.remove("shop.flow"));
		var shop = context.getBean(TypedValues.class).bind("shop", Shop.class);
		var _ = shop.get();
		this.applications.run(1);
		assertThat(values.get("shop.flow")).isEmpty();
		assertThat(shop.get().flow()).isEqualTo("old");
	}

	@ImportAutoConfiguration(GossipValuesAutoConfiguration.class)
	static class WithTypedValues {

	}

	record Shop(@DefaultValue("old") String flow) {

		Shop {
			Runnable action = flow.equals("new") ? WHILE_BINDING.getAndSet(null) : null;
			if (action != null) {
				action.run();
			}
		}

	}

}
