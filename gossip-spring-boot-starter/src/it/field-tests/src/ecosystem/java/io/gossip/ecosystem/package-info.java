/**
 * Tests with the real Eureka, Spring Cloud Gateway, Spring Cloud Config, Spring Boot
 * Admin and Tomcat. Each application is a process with only the libraries that it would
 * have.
 */
@NullMarked
package io.gossip.ecosystem;

import org.jspecify.annotations.NullMarked;
