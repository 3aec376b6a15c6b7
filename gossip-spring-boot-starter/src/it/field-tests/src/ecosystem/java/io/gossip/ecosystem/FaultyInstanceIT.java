package io.gossip.ecosystem;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.gossip.Address;
import io.gossip.testing.FaultyInstanceContract;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

import org.springframework.http.HttpMethod;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** Runs the table of faults with both gateways. */
@Tag("system")
class FaultyInstanceIT extends FaultyInstanceContract<Library> {

	/** Unlike Apache's client, the JDK's does not repeat a request after a 429 or 503. */
	private static final RestClient BROWSER = RestClient.builder()
		.requestFactory(new JdkClientHttpRequestFactory())
		.build();

	@AutoClose
	private final Fleet fleet = new Fleet();

	private final Map<String, Fleet.Instance> gateways = new HashMap<>();

	@Override
	protected List<Library> clients() {
		return List.of(Library.GATEWAY, Library.SERVLET_GATEWAY);
	}

	@Override
	protected Caller caller(Library gateway, String balancing) {
		return new Gateway(this.fleet.cluster().localMember().address(),
				this.gateways.computeIfAbsent(gateway + "-" + balancing, (name) -> start(name, gateway, balancing)));
	}

	private Fleet.Instance start(String name, Library gateway, String balancing) {
		boolean isReactive = gateway == Library.GATEWAY;
		String prefix = isReactive ? HungInstanceIT.WEBFLUX : HungInstanceIT.WEBMVC;
		List<String> settings = new ArrayList<>(isReactive ? HungInstanceIT.ON_NETTY : List.of());
		settings.addAll(List.of(prefix + "routes[0].id=shop", prefix + "routes[0].uri=lb://shop",
				prefix + "routes[0].predicates[0]=Path=/price", "--gossip.discovery.balancing=" + balancing,
				"--spring.http.clients.imperative.factory=jdk",
				(isReactive ? prefix + "httpclient.response-timeout=" : "--spring.http.clients.read-timeout=")
						+ READ_TIMEOUT.toMillis() + "ms"));
		return this.fleet
			.start(name, "gateway", Applications.Plain.class, Set.of(Library.GOSSIP, Library.LOAD_BALANCER, gateway),
					settings.toArray(String[]::new))
			.ready();
	}

	private record Gateway(Address seed, Fleet.Instance process) implements Caller {

		@Override
		public void call(int call, String body) {
			RestClient.RequestBodySpec request = BROWSER.method((body != null) ? HttpMethod.POST : HttpMethod.GET)
				.uri(this.process.uri("/price?call=" + call));
			((body != null) ? request.body(body) : request).retrieve().toBodilessEntity();
		}

		@Override
		public boolean hasEjected(String name) {
			return HungInstanceIT.ejected(this.process).toString().contains('"' + name + '"');
		}

	}

}
