package io.gossip.boot.ports;

import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementServerProperties;
import org.springframework.boot.jersey.autoconfigure.JerseyApplicationPath;
import org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Finds where a web server serves Actuator. Each method takes the context of that server,
 * which is a child context for a separate management port.
 *
 * @hidden
 */
@Internal
public final class ActuatorPaths {

	/** Whether Actuator is on the class path. */
	public static final boolean IS_PRESENT = isPresent("actuate.autoconfigure.web.server.ManagementPortType");

	/** A WAR may lack this module of Spring Boot. */
	private static final boolean WEB_SERVER = isPresent("web.server.context.WebServerApplicationContext");

	private static final boolean MVC = isPresent("webmvc.autoconfigure.DispatcherServletPath");

	private static final boolean JERSEY = isPresent("jersey.autoconfigure.JerseyApplicationPath");

	private ActuatorPaths() {
	}

	private static boolean isPresent(String name) {
		return ClassUtils.isPresent("org.springframework.boot." + name, ActuatorPaths.class.getClassLoader());
	}

	/** Returns whether this is the server of a separate management port. */
	public static boolean isManagementServer(ApplicationContext server) {
		// Its environment would mislead, as system properties outrank arguments there.
		return WEB_SERVER && WebServerApplicationContext.hasServerNamespace(server, "management");
	}

	/**
	 * Returns whether the endpoints are on this server, rather than on another or none.
	 */
	public static boolean hasEndpoints(ApplicationContext server) {
		return IS_PRESENT && (isManagementServer(server)
				|| ManagementPortType.get(server.getEnvironment()) == ManagementPortType.SAME);
	}

	/**
	 * Returns the path of the servlet that serves Actuator, which is empty in WebFlux.
	 * Like Spring Boot, this prefers Spring MVC if Jersey runs beside it.
	 */
	public static String servletPath(ApplicationContext server) {
		DispatcherServletPath mvc = MVC ? server.getBeanProvider(DispatcherServletPath.class).getIfUnique() : null;
		if (mvc != null) {
			return normalize(mvc.getPrefix());
		}
		JerseyApplicationPath jersey = JERSEY ? server.getBeanProvider(JerseyApplicationPath.class).getIfUnique()
				: null;
		return (jersey != null) ? normalize(jersey.getPrefix()) : "";
	}

	/** Returns the path of the endpoints in a URL, or null if this server has none. */
	static @Nullable String basePath(ApplicationContext server) {
		WebEndpointProperties endpoints = hasEndpoints(server)
				? server.getBeanProvider(WebEndpointProperties.class).getIfUnique() : null;
		return (endpoints != null) ? normalize(contextPath(server) + servletPath(server) + endpoints.getBasePath())
				: null;
	}

	private static String contextPath(ApplicationContext server) {
		if (server instanceof ReactiveWebApplicationContext) {
			// The handler that applies this path does not reveal it.
			return isManagementServer(server) ? server.getBean(ManagementServerProperties.class).getBasePath()
					: server.getEnvironment().getProperty("spring.webflux.base-path", "").strip();
		}
		// The name of a servlet application is the context path of its running server.
		return server.getApplicationName();
	}

	/** Returns a path with a slash before each segment and none at its end. */
	private static String normalize(String path) {
		return ("/" + path).replaceAll("/+", "/").replaceAll("/$", "");
	}

}
