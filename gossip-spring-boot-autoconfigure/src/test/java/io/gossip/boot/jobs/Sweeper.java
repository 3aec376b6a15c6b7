package io.gossip.boot.jobs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.TestNode;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** An application with a job that succeeds, one that fails and one that hangs. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Sweeper {

	static final String[] WRITABLE = { "--management.endpoints.web.exposure.include=health,gossip",
			"--management.endpoint.health.show-details=always", "--management.endpoint.gossip.access=unrestricted" };

	final List<AuditEvent> audited = new CopyOnWriteArrayList<>();

	public static void main(String[] arguments) {
		ConfigurableApplicationContext context = SpringApplication.run(Sweeper.class, arguments);
		System.out.println("Ready at port " + context.getEnvironment().getProperty("local.server.port") + " and "
				+ TestNode.cluster(context).localMember().address());
	}

	/**
	 * Posts to the endpoint, and returns the status and the body. Single quotes become
	 * double.
	 */
	static String post(Object port, String json) throws IOException, InterruptedException {
		HttpResponse<String> response = TestNode.HTTP
			.send(request(port, "gossip").header("Content-Type", "application/json")
				.POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
				.build(), HttpResponse.BodyHandlers.ofString());
		return response.statusCode() + " " + response.body();
	}

	static String get(Object port, String endpoint) throws IOException, InterruptedException {
		return TestNode.HTTP.send(request(port, endpoint).build(), HttpResponse.BodyHandlers.ofString()).body();
	}

	private static HttpRequest.Builder request(Object port, String endpoint) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + endpoint));
	}

	@EventListener
	void on(AuditApplicationEvent event) {
		this.audited.add(event.getAuditEvent());
	}

	@ClusterScheduled(name = "sweep", fixedRate = 100)
	void sweep(Instant time) {
		System.out.println("Sweeping for " + time);
	}

	@ClusterScheduled(name = "digest", cron = "0 0 3 29 2 *", zone = "UTC")
	void digest(Instant time) throws IOException {
		throw new IOException("hunter2 is not valid for " + time);
	}

	@ClusterScheduled(name = "sleep", cron = "0 0 3 29 2 *", zone = "UTC", timeout = "${sleep.timeout:200ms}")
	void sleep() throws InterruptedException {
		new CountDownLatch(1).await();
	}

	/** Like a read, accepting a connection ignores interrupts. */
	@ClusterScheduled(name = "read", cron = "0 0 3 29 2 *", timeout = "200ms")
	void read() throws IOException {
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			System.out.println("Reading at port " + server.getLocalPort() + ".");
			server.accept().close();
		}
	}

}
