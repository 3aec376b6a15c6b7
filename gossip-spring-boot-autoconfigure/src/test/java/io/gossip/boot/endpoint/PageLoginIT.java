package io.gossip.boot.endpoint;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.boot.autoconfigure.TestNode;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/** Uses the page in a real browser behind the login form of Spring Security. */
@Tag("system")
class PageLoginIT {

	private static void logIn(Browser browser) {
		browser.await("form", "Sign in");
		browser.evaluate("username.value = 'alice'; password.value = 'tea'; document.forms[0].submit()");
		browser.await("#headline", "This node is the only member");
	}

	@Test
	void aPauseNamesItsUserAndAnExpiredSessionLeadsBackToThePage() throws IOException {
		try (Browser browser = new Browser();
				ConfigurableApplicationContext context = TestNode.web(Secured.class,
						"--management.endpoint.gossip.access=unrestricted")) {
			TestNode.cluster(context).jobs().scheduleAtFixedRate("Archive.run", Duration.ofDays(1), (time) -> {
			});
			String port = context.getEnvironment().getRequiredProperty("local.server.port");
			browser.open("http://127.0.0.1:" + port + "/actuator/gossip", 1440, 900, false);
			logIn(browser);
			browser.choose("jobs");
			assertThat(browser.evaluate("""
					fetch(location.pathname, { method: 'POST', headers: { 'Content-Type': 'application/json' },
						body: JSON.stringify({ action: 'pause', job: 'Archive.run' }) }).then(({ status }) => status)
					""").asInt()).isEqualTo(200);
			browser.await("#jobs", "paused by alice since ");

			context.getBean(Secured.class).session.get().invalidate();
			browser.await("#headline", "Your login has expired");
			assertThat(browser.text("#outdated")).startsWith("Out of date by");
			assertThat(browser.text("#jobs")).contains("paused by alice");
			browser.evaluate("document.querySelector('#headline a').click()");
			logIn(browser);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class Secured implements HttpSessionListener {

		private final AtomicReference<HttpSession> session = new AtomicReference<>();

		@Override
		public void sessionCreated(HttpSessionEvent event) {
			this.session.set(event.getSession());
		}

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.formLogin(Customizer.withDefaults())
				.csrf((csrf) -> csrf.ignoringRequestMatchers("/actuator/gossip"))
				.userDetailsService(
						new InMemoryUserDetailsManager(User.withUsername("alice").password("{noop}tea").build()))
				.build();
		}

	}

}
