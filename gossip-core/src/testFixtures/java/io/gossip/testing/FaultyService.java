package io.gossip.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gossip.Address;
import io.gossip.ServiceMetadata;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;

/**
 * Two instances of the service {@code shop} that answer in 20 ms, until one of them turns
 * faulty while its node stays well. The query of a request is the number of its call.
 */
public final class FaultyService implements AutoCloseable {

	private static final int WORK_MILLIS = 20;

	private final ScheduledExecutorService work = Executors.newSingleThreadScheduledExecutor();

	private final List<HttpServer> servers = new ArrayList<>();

	private final List<GossipNode> nodes = new ArrayList<>();

	private final Set<Integer> calledInstances = ConcurrentHashMap.newKeySet();

	/** A client may repeat a request by itself, which is still one call. */
	private final Set<Integer> faultyCalls = ConcurrentHashMap.newKeySet();

	private volatile int firstFaultyCall = Integer.MAX_VALUE;

	/** The index of the faulty instance, or -1. */
	private final AtomicInteger faulty = new AtomicInteger(-1);

	private final Fault fault;

	/** What the faulty instance does with a request. */
	public enum Fault {

		HANGS(0), CLOSES(0), ANSWERS_503(503), ANSWERS_429(429), ANSWERS_401(401), REDIRECTS(303);

		private final int status;

		Fault(int status) {
			this.status = status;
		}

		public boolean isAnswer() {
			return this.status != 0;
		}

		/** Returns whether a healthy instance may answer like this. */
		public boolean isHarmless() {
			return this == ANSWERS_401 || this == REDIRECTS;
		}

	}

	public FaultyService(Address seed, Fault fault) throws IOException {
		this.fault = fault;
		start(0, seed);
		start(1, seed);
	}

	private void start(int index, Address seed) throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.servers.add(server);
		server.createContext("/price", (exchange) -> serve(index, exchange));
		server.createContext("/moved", (exchange) -> answer(exchange, 204));
		server.start();
		GossipNode node = GossipNode.builder()
			.set(Settings.BIND_ADDRESS, "127.0.0.1")
			.set(Settings.PORT, 0)
			.set(Settings.SERVICE, "shop")
			.set(Settings.TOLERATED_PAUSE, Eventually.LIMIT)
			.seeds(seed.toString())
			.build();
		this.nodes.add(node);
		node.services().putLibraryMetadata(ServiceMetadata.HTTP_PORT, String.valueOf(server.getAddress().getPort()));
		node.start();
	}

	private void serve(int index, HttpExchange exchange) throws IOException {
		exchange.getRequestBody().readAllBytes();
		int call = Integer.parseInt(exchange.getRequestURI().getQuery().replace("call=", ""));
		if (call < this.firstFaultyCall || this.faulty.updateAndGet((known) -> (known < 0) ? index : known) != index) {
			this.calledInstances.add(index);
			this.work.schedule(() -> answer(exchange, 204), WORK_MILLIS, TimeUnit.MILLISECONDS);
			return;
		}
		this.faultyCalls.add(call);
		if (this.fault.isAnswer()) {
			exchange.getResponseHeaders().set("Location", "/moved");
			answer(exchange, this.fault.status);
		}
		else if (this.fault == Fault.CLOSES) {
			exchange.close();
		}
	}

	private static void answer(HttpExchange exchange, int status) {
		try (exchange) {
			exchange.sendResponseHeaders(status, -1);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public boolean areBothCalled() {
		return this.calledInstances.size() == 2;
	}

	/** Lets the instance turn faulty that gets the call of this number. */
	public void failFrom(int call) {
		this.firstFaultyCall = call;
	}

	/** Returns how many calls have met the fault. */
	public int failedCalls() {
		return this.faultyCalls.size();
	}

	public String faultyName() {
		return (this.faulty.get() < 0) ? "nobody" : this.nodes.get(this.faulty.get()).cluster().localMember().name();
	}

	@Override
	public void close() {
		this.nodes.forEach(GossipNode::close);
		this.work.shutdownNow();
		this.servers.forEach((server) -> server.stop(0));
	}

}
