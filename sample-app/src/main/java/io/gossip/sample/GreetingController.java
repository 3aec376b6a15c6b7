package io.gossip.sample;

import java.util.Map;
import java.util.function.Supplier;

import io.gossip.boot.TypedValues;

import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Feature flags: the cluster values {@code greeting.word} and {@code greeting.loud}
 * change the greeting on every instance at runtime. Until they are set, the properties of
 * the same name in {@code application.yml} apply.
 */
@RestController
class GreetingController {

	private final Supplier<GreetingSettings> settings;

	private final Visitors visitors;

	GreetingController(TypedValues values, Visitors visitors) {
		this.settings = values.bind("greeting", GreetingSettings.class);
		this.visitors = visitors;
	}

	@GetMapping("/greetings/{name}")
	Map<String, String> greet(@PathVariable String name) {
		// Read the flags on every request, because they can change at any time.
		GreetingSettings current = this.settings.get();
		return Map.of("text", current.word() + ", " + name + (current.loud() ? "!" : "."), "cachedAt",
				this.visitors.lookUp(name).toString());
	}

	@DeleteMapping("/greetings/{name}")
	void forget(@PathVariable String name) {
		this.visitors.forget(name);
	}

	/**
	 * The feature flags, bound like {@code @ConfigurationProperties}.
	 *
	 * @param word how a greeting begins
	 * @param loud whether it ends with an exclamation mark
	 */
	record GreetingSettings(String word, boolean loud) {
	}

}
