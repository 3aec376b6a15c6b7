package io.gossip.boot.endpoint;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * A {@link WebEndpoint @WebEndpoint} that lists the members in the format of Prometheus'
 * HTTP service discovery. It includes those that are not ready or are suspected, whose
 * metrics are the most interesting ones. It leaves out those that are revoked or have not
 * presented their certificate, because Prometheus sends its credentials to every target.
 */
@WebEndpoint(id = "gossiptargets")
class PrometheusTargetsEndpoint {

	private static final String META = "__meta_gossip_";

	private static final Set<String> SCHEMES = Set.of("http", "https");

	private final Supplier<ClusterView> view;

	private final Predicate<Member> mayCall;

	PrometheusTargetsEndpoint(Supplier<ClusterView> view, Predicate<Member> mayCall) {
		this.view = view;
		this.mayCall = mayCall;
	}

	/** Prometheus rejects Actuator's own media type. */
	@ReadOperation(produces = "application/json")
	public List<Map<String, Object>> targets(@Nullable String service) {
		ClusterView view = this.view.get();
		Set<Member> callable = view.services()
			.stream()
			.flatMap((name) -> view.instancesOf(name, this.mayCall).stream())
			.collect(Collectors.toSet());
		return view.members()
			.stream()
			.filter((member) -> service == null || service.equalsIgnoreCase(member.service().orElse(null)))
			.filter((member) -> this.mayCall.test(member) && !view.awaitsCertificate(member))
			.filter(PrometheusTargetsEndpoint::canBeScraped)
			.sorted(Comparator.comparing(Member::name))
			.map((member) -> Map.of("targets", List.of(host(member) + ":" + port(member)), "labels",
					labels(member, callable.contains(member))))
			.toList();
	}

	private static boolean canBeScraped(Member member) {
		String port = port(member);
		Map<String, String> metadata = member.metadata();
		return port != null && Formats.isHttpAddress(host(member), port) && SCHEMES.contains(scheme(member))
				&& Formats.isHttpAddress(metadata.getOrDefault(ServiceMetadata.HTTP_HOST, member.address().host()),
						metadata.getOrDefault(ServiceMetadata.HTTP_PORT, port));
	}

	private static String host(Member member) {
		Map<String, String> metadata = member.metadata();
		return Formats.uriHost(metadata.getOrDefault(ServiceMetadata.MANAGEMENT_ADDRESS,
				metadata.getOrDefault(ServiceMetadata.HTTP_HOST, member.address().host())));
	}

	private static @Nullable String port(Member member) {
		return member.metadata()
			.getOrDefault(ServiceMetadata.MANAGEMENT_PORT, member.metadata().get(ServiceMetadata.HTTP_PORT));
	}

	private static String scheme(Member member) {
		Map<String, String> metadata = member.metadata();
		return metadata.getOrDefault(ServiceMetadata.MANAGEMENT_SCHEME,
				Boolean.parseBoolean(metadata.get(ServiceMetadata.SECURE)) ? "https" : "http");
	}

	/** Metadata changes, so as target labels it would keep starting new time series. */
	private static Map<String, String> labels(Member member, boolean isCallable) {
		Map<String, String> metadata = member.metadata();
		Map<String, String> labels = new TreeMap<>();
		labels.put("__scheme__", scheme(member));
		labels.put("__metrics_path__",
				metadata.getOrDefault(ServiceMetadata.MANAGEMENT_PATH, "/actuator").replaceAll("/$", "")
						+ "/prometheus");
		labels.put("service", member.service().orElse(""));
		labels.put("zone", member.zone().name());
		labels.put(META + "name", member.name());
		labels.put(META + "callable", Boolean.toString(isCallable));
		if (metadata.containsKey(ServiceMetadata.HTTP_PORT)) {
			labels.put(META + "uri", member.uri().toString());
		}
		// The keys are sorted, so the library's gossip.ready wins over a label
		// gossip_ready.
		Formats.labels(metadata)
			.forEach((key, value) -> labels.putIfAbsent(META + "metadata_" + key.replaceAll("\\W", "_"), value));
		return labels;
	}

}
