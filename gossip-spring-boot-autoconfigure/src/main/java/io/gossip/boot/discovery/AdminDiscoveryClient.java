package io.gossip.boot.discovery;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * The discovery client of Spring Boot Admin, and of nothing else. Admin forgets an
 * instance that discovery no longer returns, so it would never find a crashed one
 * offline. This client keeps returning a member that has stopped answering, until some
 * time after its failure.
 */
final class AdminDiscoveryClient implements DiscoveryClient {

	static final String BEAN_NAME = "gossipAdminDiscoveryClient";

	/** Long enough for Admin's status check, its notifications and a look at its page. */
	static final Duration RETENTION = Duration.ofMinutes(10);

	private final DiscoveryClient delegate;

	private final GossipNode node;

	private final Predicate<Member> isFrozen;

	private final Runnable onExpiry;

	private final NodeServices.TaskQueue timer;

	/** The members that Admin has been given. */
	private final Map<Member, Shown> shown = new LinkedHashMap<>();

	AdminDiscoveryClient(DiscoveryClient delegate, GossipNode node, Predicate<Member> isFrozen, Runnable onExpiry) {
		this.delegate = delegate;
		this.node = node;
		this.isFrozen = isFrozen;
		this.onExpiry = onExpiry;
		this.timer = node.services().newTaskQueue();
	}

	@Override
	public String description() {
		return this.delegate.description();
	}

	@Override
	public List<String> getServices() {
		Set<String> services = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		services.addAll(this.delegate.getServices());
		retained((service) -> true).forEach((instance) -> services.add(instance.getServiceId()));
		return List.copyOf(services);
	}

	@Override
	public List<ServiceInstance> getInstances(String serviceId) {
		List<ServiceInstance> instances = new ArrayList<>(this.delegate.getInstances(serviceId));
		Set<URI> servers = instances.stream().map(ServiceInstance::getUri).collect(Collectors.toSet());
		remember(instances);
		retained(serviceId::equalsIgnoreCase).stream()
			.filter((instance) -> servers.add(instance.getUri()))
			.forEach(instances::add);
		return instances;
	}

	private synchronized void remember(List<ServiceInstance> instances) {
		Map<URI, Shown> fresh = new LinkedHashMap<>();
		for (ServiceInstance instance : instances) {
			if (instance instanceof MemberInstance member) {
				fresh.put(member.getUri(), new Shown(member));
			}
		}
		// A successor at the same address is the same instance to Admin.
		this.shown.values().removeIf((known) -> fresh.containsKey(known.uri));
		fresh.values().forEach((each) -> this.shown.put(each.instance.getMember(), each));
	}

	/** Returns the members that Admin has been given and that do not answer. */
	private synchronized List<MemberInstance> retained(Predicate<String> services) {
		ClusterView view = this.node.cluster().view();
		long nowNanos = this.node.services().nanoTime();
		List<MemberInstance> silent = new ArrayList<>();
		for (Iterator<Shown> each = this.shown.values().iterator(); each.hasNext();) {
			Shown known = each.next();
			if (!services.test(known.instance.getServiceId())) {
				continue;
			}
			Member member = known.instance.getMember();
			MemberState state = view.find(member.id()).map(MemberStatus::state).orElse(MemberState.LEFT);
			if (state == MemberState.FAILED && known.failedNanos == null) {
				known.failedNanos = nowNanos;
				this.timer.schedule(RETENTION, this.onExpiry);
			}
			if (state == MemberState.LEFT
					|| (known.failedNanos != null && nowNanos - known.failedNanos >= RETENTION.toNanos())) {
				each.remove();
			}
			else if (state != MemberState.ALIVE || this.isFrozen.test(member)
					|| view.unreachableZones().contains(member.zone())) {
				silent.add(known.instance);
			}
		}
		return silent;
	}

	/**
	 * Replaces one argument of Admin's own listener bean, which keeps all its settings.
	 */
	static final class Installer implements BeanFactoryPostProcessor {

		private static final String LISTENER = "instanceDiscoveryListener";

		@Override
		public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
			BeanDefinition listener = beans.containsBeanDefinition(LISTENER) ? beans.getBeanDefinition(LISTENER) : null;
			if (listener != null && String.valueOf(listener.getFactoryBeanName()).startsWith("de.codecentric.")) {
				listener.getConstructorArgumentValues()
					.addGenericArgumentValue(new RuntimeBeanReference(BEAN_NAME), DiscoveryClient.class.getName());
			}
		}

	}

	private static final class Shown {

		private final MemberInstance instance;

		private final URI uri;

		private @Nullable Long failedNanos;

		private Shown(MemberInstance instance) {
			this.instance = instance;
			this.uri = instance.getUri();
		}

	}

}
