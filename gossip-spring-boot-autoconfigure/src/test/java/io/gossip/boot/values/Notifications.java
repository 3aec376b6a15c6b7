package io.gossip.boot.values;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.Eventually;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.validation.constraints.Max;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/**
 * A notification service with a kill switch. It has a database if {@code test.url} is
 * set.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Notifications {

	static final String EXPOSED = "--management.endpoints.web.exposure.include=health,gossip,gossipvalues";

	static final String WRITABLE = "--management.endpoint.gossipvalues.access=unrestricted";

	final Supplier<Settings> settings;

	Notifications(TypedValues values) {
		this.settings = values.bind("notify", Settings.class);
	}

	/**
	 * Runs the service as a process that prints its port, and its kill switch when it is
	 * ready.
	 */
	public static void main(String[] arguments) {
		ConfigurableApplicationContext context = SpringApplication.run(Notifications.class, arguments);
		System.out.println("Ready at port " + context.getEnvironment().getProperty("local.server.port") + " with SMS "
				+ context.getBean(Notifications.class).settings.get().smsEnabled());
	}

	@Bean
	@ConditionalOnProperty("test.url")
	static HikariDataSource dataSource(Environment environment) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(environment.getProperty("test.url"));
		pool.setMaximumPoolSize(2);
		pool.setConnectionTimeout(1000);
		return pool;
	}

	/** Takes the user from the parameter {@code as}, in place of Spring Security. */
	@Bean
	Filter login() {
		return (request, response, chain) -> chain
			.doFilter(new HttpServletRequestWrapper((HttpServletRequest) request) {

				@Override
				public Principal getUserPrincipal() {
					return (getParameter("as") != null) ? () -> getParameter("as") : null;
				}

			}, response);
	}

	/**
	 * Sends a request to the endpoint {@code gossipvalues}. Single quotes become double.
	 */
	static HttpResponse<String> request(Object port, String method, String path, String json) {
		try {
			return TestNode.HTTP
				.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/gossipvalues" + path))
					.timeout(Eventually.LIMIT)
					.header("Content-Type", "application/json")
					.method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
					.build(), HttpResponse.BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	record Settings(@DefaultValue("true") boolean smsEnabled, @DefaultValue("true") boolean emailEnabled,
			@Max(100) int batch, Duration delay, Map<String, @Max(50) Integer> limits, Window window, Provider provider,
			List<String> countries, boolean passwordResetEnabled) {
	}

	record Window(Integer from, Integer to) {

		Window {
			Assert.isTrue((from == null) == (to == null), "a window needs both ends");
		}

	}

	record Provider(String apiKey, String callback) {
	}

}
