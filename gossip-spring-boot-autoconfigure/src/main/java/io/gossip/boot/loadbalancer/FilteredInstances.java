package io.gossip.boot.loadbalancer;

import java.util.List;
import java.util.function.Predicate;

import io.gossip.Member;
import io.gossip.boot.discovery.MemberInstance;
import reactor.core.publisher.Flux;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/** The instances of a service without those that this application must not call. */
final class FilteredInstances extends DelegatingServiceInstanceListSupplier {

	private final Predicate<Member> filter;

	FilteredInstances(ServiceInstanceListSupplier delegate, Predicate<Member> filter) {
		super(delegate);
		this.filter = filter;
	}

	@Override
	public Flux<List<ServiceInstance>> get() {
		return getDelegate().get().map(this::filtered);
	}

	@Override
	@SuppressWarnings("rawtypes") // as in the interface
	public Flux<List<ServiceInstance>> get(Request request) {
		return getDelegate().get(request).map(this::filtered);
	}

	private List<ServiceInstance> filtered(List<ServiceInstance> instances) {
		return instances.stream().allMatch(this::mayCall) ? instances
				: instances.stream().filter(this::mayCall).toList();
	}

	private boolean mayCall(ServiceInstance instance) {
		return !(instance instanceof MemberInstance member) || this.filter.test(member.getMember());
	}

}
