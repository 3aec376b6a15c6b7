package io.gossip.boot.ports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;

/** Asks the servlet container into which the application is deployed as a WAR. */
final class ExternalContainer {

	private static final String SERVLET_CONTEXT = "servletContext";

	private ExternalContainer() {
	}

	/**
	 * Returns whether there is a servlet context that is neither embedded nor a test's.
	 */
	static boolean hosts(ApplicationContext context) {
		boolean isEmbedded = context instanceof WebServerApplicationContext web && web.getWebServer() != null;
		return !isEmbedded && context.containsLocalBean(SERVLET_CONTEXT)
				&& !context.getBean(SERVLET_CONTEXT).getClass().getName().contains("Mock");
	}

	/**
	 * Returns the HTTP connector of a Tomcat, or its HTTPS connector if it has no other.
	 * The Servlet API reveals the port only in a request, but Tomcat has an MBean for it.
	 * @return null in other containers, and if there are several to choose from
	 */
	static @Nullable Connector connector() {
		List<Connector> connectors = new ArrayList<>();
		try {
			for (MBeanServer server : MBeanServerFactory.findMBeanServer(null)) {
				for (ObjectName name : server.queryNames(new ObjectName("*:type=Connector,*"), null)) {
					if (String.valueOf(server.getAttribute(name, "protocol")).toUpperCase(Locale.ROOT).contains("HTTP")
							&& server.getAttribute(name, "localPort") instanceof Integer port && port > 0) {
						connectors.add(new Connector(port, Boolean.TRUE.equals(server.getAttribute(name, "secure"))));
					}
				}
			}
		}
		catch (JMException ex) {
			return null;
		}
		List<Connector> plain = connectors.stream().filter((connector) -> !connector.isSecure()).toList();
		List<Connector> choices = plain.isEmpty() ? connectors : plain;
		return (choices.size() == 1) ? choices.getFirst() : null;
	}

	record Connector(int port, boolean isSecure) {
	}

}
