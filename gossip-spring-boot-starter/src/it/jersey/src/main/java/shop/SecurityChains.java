package shop;

import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

@Configuration(proxyBeanMethods = false)
class SecurityChains {

	@Bean
	@Profile("!documented-security")
	SecurityFilterChain open(HttpSecurity http) {
		return http.csrf((csrf) -> csrf.disable()).build();
	}

	@Profile("documented-security")
	// docs: SecurityFilterChain security

}
