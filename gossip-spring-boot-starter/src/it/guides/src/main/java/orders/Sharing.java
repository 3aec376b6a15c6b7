package orders;

// docs: import jakarta.validation.constraints.Max;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.Gauges;
import io.gossip.Reading;
import io.gossip.Readings;
import io.gossip.SharedGauge;
import io.gossip.boot.TypedValues;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/**
 * Code blocks of the documents about shared values and gauges. The build puts each block
 * in place of the {@code // docs:} comment that has its words.
 */
@Configuration(proxyBeanMethods = false)
class Sharing {

	private final Logger logger = LoggerFactory.getLogger(Sharing.class);

	void change(ClusterValues values) {
		// docs: values.put(
	}

	// docs: change.oldValue(), change.newValue());

	// docs: record CheckoutSettings

	void bind(TypedValues typedValues) {
		// docs: typedValues.bind("checkout"
	}

	// docs: record SearchRollout

	@Bean
	Queue<Order> orders() {
		return new ConcurrentLinkedQueue<>();
	}

	// docs: SharedGauge orderQueue

	void read(Gauges gauges) {
		// docs: gauges.readings(
	}

	record Order(String id) {
	}

}
