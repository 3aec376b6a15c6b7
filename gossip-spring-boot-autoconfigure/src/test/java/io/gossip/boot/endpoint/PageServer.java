package io.gossip.boot.endpoint;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.io.Resource;

/**
 * Serves the page with answers that are given, such as those of {@link SampleCluster}.
 */
final class PageServer implements AutoCloseable {

	/** Leaves out null values, as Actuator does. */
	static final JsonMapper MAPPER = JsonMapper.builder()
		.changeDefaultPropertyInclusion((inclusion) -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
		.build();

	private final GossipPage page = new GossipPage("gossip");

	private final Map<String, byte[]> answers = new ConcurrentHashMap<>();

	private final HttpServer server;

	PageServer() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/", this::answer);
		this.server.start();
	}

	/** Adds an answer, and returns the address at which the page shows it. */
	String add(String name, Object answer) {
		this.answers.put(name, MAPPER.writeValueAsBytes(answer));
		return "http://127.0.0.1:" + this.server.getAddress().getPort() + "/" + name + "/gossip";
	}

	private void answer(HttpExchange exchange) throws IOException {
		String[] path = exchange.getRequestURI().getPath().split("/");
		byte[] body;
		String type;
		if (path.length == 5) {
			WebEndpointResponse<Resource> file = this.page.file(path[3], path[4]);
			body = file.getBody().getContentAsByteArray();
			type = file.getContentType().toString();
		}
		else {
			boolean isPage = exchange.getRequestHeaders().getFirst("Accept").contains("text/html");
			body = isPage ? Objects.requireNonNull(this.page.page().getBody()).getBytes(StandardCharsets.UTF_8)
					: this.answers.get(path[1]);
			type = isPage ? "text/html" : "application/json";
		}
		exchange.getResponseHeaders().set("Content-Type", type);
		exchange.getResponseHeaders().set("Content-Security-Policy", "default-src 'self'");
		exchange.sendResponseHeaders(200, body.length);
		exchange.getResponseBody().write(body);
		exchange.close();
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
