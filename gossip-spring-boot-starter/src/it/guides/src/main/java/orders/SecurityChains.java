package orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.core.annotation.Order;
import org.springframework.security.authentication.ProviderManager;
import org.springframework.security.authentication.dao.DaoAuthenticationProvider;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.oauth2.server.resource.web.BearerTokenAuthenticationEntryPoint;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** With the profile {@code default-security}, none of these chains applies. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
class SecurityChains {

	@Bean
	@Profile("!default-security & !documented-security & !bearer-tokens")
	SecurityFilterChain open(HttpSecurity http) {
		return http.csrf((csrf) -> csrf.disable()).build();
	}

	@Profile("documented-security")
	// docs: SecurityFilterChain security

	@Bean
	@Profile("bearer-tokens")
	SecurityFilterChain resourceServer(HttpSecurity http) {
		return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
			.formLogin(Customizer.withDefaults())
			.csrf((csrf) -> csrf.ignoringRequestMatchers("/login"))
			.userDetailsService(new InMemoryUserDetailsManager(User.withUsername("customer").password("{noop}tea").roles("USER").build()))
			.exceptionHandling((errors) -> errors.authenticationEntryPoint(new BearerTokenAuthenticationEntryPoint()))
			.oauth2ResourceServer((server) -> server.jwt((jwt) -> jwt.jwkSetUri("http://127.0.0.1:1/keys")))
			.build();
	}

	@Profile("bearer-tokens | page-password")
	// docs: SecurityFilterChain clusterPage

}
