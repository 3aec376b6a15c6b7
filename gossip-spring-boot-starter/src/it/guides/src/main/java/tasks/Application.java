package tasks;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberEvent;
import io.gossip.Ownership;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** A web application with the recipe "Act once when a member is gone". */
@SpringBootApplication
@EnableCaching
public class Application {

	@Bean
	Clock clock() {
		return Clock.systemUTC();
	}

	@Component
	static class Prices {

		@CacheEvict("prices")
		public void change(String item) {
		}

	}

	/** The listener against which the recipe warns. */
	@Component
	static class GuardedListener {

		/** For each removal, whether this instance has acted on it. */
		final List<Boolean> outcomes = new ArrayList<>();

		private final Ownership ownership;

		GuardedListener(Ownership ownership) {
			this.ownership = ownership;
		}

		@EventListener(MemberEvent.Removed.class)
		void removed() {
			this.outcomes.add(this.ownership.runIfOwner("leader", () -> {
			}));
		}

	}

}
