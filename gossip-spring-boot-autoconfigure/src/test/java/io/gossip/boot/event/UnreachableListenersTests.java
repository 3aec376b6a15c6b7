package io.gossip.boot.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodeEvent;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.revocation.RevocationEvent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that exactly those listeners cause a warning that Spring never calls. */
class UnreachableListenersTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theLogAndTheWarningsNameTheBeanAndTheRemedy(CapturedOutput output) {
		String warning = "The listener bean 'members' is never called, because PayloadApplicationEvent<MemberEvent>"
				+ " does not match the subtypes that are published. Use an @EventListener method that takes a"
				+ " MemberEvent, or declare the listener with PayloadApplicationEvent<? extends MemberEvent>.";
		assertThat(TestNode.status(this.applications.start(Unreachable.class)).warnings()).contains(warning);
		assertThat(output).containsOnlyOnce(warning);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void everyListenerThatHearsNothingIsNamedWithItsFamily(boolean isLazy) {
		ConfigurableApplicationContext context = this.applications.start(Unreachable.class,
				"--spring.main.lazy-initialization=" + isLazy);
		joinAndCrash();
		assertThat(context.getBean(Unreachable.class).calls).isEmpty();
		assertThat(named(context)).containsExactlyInAnyOrder("bean 'members' MemberEvent",
				"bean 'removals' MemberEvent.Removed", "bean 'node' NodeEvent", "bean 'cluster' ClusterEvent",
				"bean 'revocations' RevocationEvent", "bean 'generic' MemberEvent", "bean 'prototype' MemberEvent",
				"bean 'scoped' MemberEvent", "bean 'lazy' MemberEvent",
				Unreachable.class.getName() + ".on(" + PayloadApplicationEvent.class.getName() + ") MemberEvent");
		assertThat(context.getBeanFactory().containsSingleton("lazy")).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aListenerBehindAProxyIsNamedOnce(boolean proxiesClasses) {
		ConfigurableApplicationContext context = this.applications
			.start(proxiesClasses ? ClassProxy.class : InterfaceProxy.class);
		assertThat(named(context)).containsExactly("bean 'async' MemberEvent");
	}

	@Test
	void aListenerThatIsNoBeanIsNamedByItsClass() {
		ConfigurableApplicationContext context = this.applications
			.start(TestNode.application(Object.class).listeners(new Classic(new TreeSet<>())));
		assertThat(named(context)).containsExactly(Classic.class.getName() + " MemberEvent");
	}

	@Test
	void aListenerInAParentContextIsNamed() {
		try (AnnotationConfigApplicationContext parent = new AnnotationConfigApplicationContext(Unreachable.class);
				ConfigurableApplicationContext child = this.applications
					.start(TestNode.application(Object.class).parent(parent))) {
			assertThat(named(child)).contains("bean 'members' MemberEvent");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void noListenerThatIsCalledIsNamed(boolean isLazy) {
		ConfigurableApplicationContext context = this.applications.start(Reachable.class,
				"--spring.main.lazy-initialization=" + isLazy);
		joinAndCrash();
		assertThat(context.getBean(Reachable.class).calls).containsExactlyInAnyOrder("wildcard", "removals", "concrete",
				"lowerBound", "anyPayload", "generic", "smart", "scopedLambda", "method");
		assertThat(TestNode.status(context).warnings()).isEmpty();
	}

	private void joinAndCrash() {
		this.applications.start(Object.class);
		this.applications.world().node(1).crash();
		this.applications.run(10);
	}

	/** Returns the listener and the family of events that each warning names. */
	private static List<String> named(ConfigurableApplicationContext context) {
		List<String> named = new ArrayList<>(TestNode.status(context).warnings());
		named.replaceAll((text) -> text.replaceAll("The listener (.*) is never called.*extends (.*)>.*", "$1 $2"));
		return named;
	}

	static class Classic implements ApplicationListener<PayloadApplicationEvent<MemberEvent>> {

		private final Set<String> calls;

		Classic(Set<String> calls) {
			this.calls = calls;
		}

		@Async
		@Override
		public void onApplicationEvent(PayloadApplicationEvent<MemberEvent> event) {
			this.calls.add("classic");
		}

	}

	record Generic<E extends MemberEvent>(
			Set<String> calls) implements ApplicationListener<PayloadApplicationEvent<E>> {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<E> event) {
			this.calls.add("generic");
		}

	}

	static class Unreachable {

		private final Set<String> calls = new TreeSet<>();

		@Bean
		ApplicationListener<?> members() {
			return new Classic(this.calls);
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<MemberEvent.Removed>> removals() {
			return (event) -> this.calls.add("removals");
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<NodeEvent>> node() {
			return ApplicationListener.forPayload((event) -> this.calls.add("node"));
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<ClusterEvent>> cluster() {
			return (event) -> this.calls.add("cluster");
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<RevocationEvent>> revocations() {
			return (event) -> this.calls.add("revocations");
		}

		@Bean
		Generic<MemberEvent> generic() {
			return new Generic<>(this.calls);
		}

		@Bean
		@Scope("prototype")
		Classic prototype() {
			throw new IllegalStateException("nothing needs this bean");
		}

		@Bean
		@Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
		Classic scoped() {
			return new Classic(this.calls);
		}

		@Bean
		@Lazy
		ApplicationListener<PayloadApplicationEvent<MemberEvent>> lazy() {
			return (event) -> this.calls.add("lazy");
		}

		@EventListener
		void on(PayloadApplicationEvent<MemberEvent> event) {
			this.calls.add("method");
		}

	}

	@EnableAsync
	static class InterfaceProxy {

		@Bean
		Classic async() {
			return new Classic(new TreeSet<>());
		}

	}

	@EnableAsync(proxyTargetClass = true)
	static class ClassProxy extends InterfaceProxy {

	}

	static class Reachable {

		private final Set<String> calls = new TreeSet<>();

		@Bean
		ApplicationListener<PayloadApplicationEvent<? extends MemberEvent>> wildcard() {
			return (event) -> this.calls.add("wildcard");
		}

		@Bean
		@Scope("prototype")
		ApplicationListener<PayloadApplicationEvent<? extends MemberEvent.Removed>> removals() {
			return (event) -> this.calls.add("removals");
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<MemberEvent.Failed>> concrete() {
			return (event) -> this.calls.add("concrete");
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<? super MemberEvent.Failed>> lowerBound() {
			return (event) -> this.calls.add("lowerBound");
		}

		@Bean
		ApplicationListener<PayloadApplicationEvent<?>> anyPayload() {
			return (event) -> this.calls.add("anyPayload");
		}

		@Bean
		Generic<MemberEvent.Joined> generic() {
			return new Generic<>(this.calls);
		}

		/** Spring asks such a listener, whatever its definition says. */
		@Bean
		@Lazy(false)
		@SuppressWarnings({ "unchecked", "rawtypes" })
		ApplicationListener<PayloadApplicationEvent<MemberEvent>> smart() {
			return (ApplicationListener) GenericApplicationListener.forEventType(PayloadApplicationEvent.class,
					(event) -> this.calls.add("smart"));
		}

		/** The proxy has no generic type, so it passes all events to its target. */
		@Bean
		@Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
		@SuppressWarnings({ "unchecked", "rawtypes" })
		ApplicationListener<PayloadApplicationEvent<MemberEvent>> scopedLambda() {
			return (ApplicationListener) (event) -> {
				if (event instanceof PayloadApplicationEvent<?> wrapper
						&& wrapper.getPayload() instanceof MemberEvent) {
					this.calls.add("scopedLambda");
				}
			};
		}

		@EventListener
		void on(MemberEvent event) {
			this.calls.add("method");
		}

	}

}
