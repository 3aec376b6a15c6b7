package io.gossip.boot.autoconfigure;

import java.util.List;

import io.gossip.Address;
import io.gossip.ClusterValue;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberStatus;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.Setting;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ClassUtils;

/** What a node needs in a native image, apart from the hints of each feature. */
final class GossipRuntimeHints implements RuntimeHintsRegistrar {

	/**
	 * The implementations of the interfaces that endpoints and applications serialize.
	 */
	private static final List<String> IMPLEMENTATIONS = List.of("io.gossip.internal.protocol.wire.MemberRecord",
			"io.gossip.internal.protocol.membership.TableView");

	/** The classes that are looked up by name, to find out whether they are present. */
	private static final List<String> OPTIONAL = List.of("io.netty.handler.ssl.SslHandler",
			"io.netty.channel.IoHandler",
			"org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType",
			"org.springframework.boot.web.server.context.WebServerApplicationContext",
			"org.springframework.boot.webmvc.autoconfigure.DispatcherServletPath",
			"org.springframework.boot.jersey.autoconfigure.JerseyApplicationPath");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		ReflectionHints reflection = hints.reflection();
		BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();
		// UnknownProperties and EffectiveSettings walk the record components.
		binding.registerReflectionHints(reflection, GossipProperties.class, Member.class, MemberStatus.class,
				ClusterView.class, ClusterValue.class, Address.class, NodeId.class, Zone.class);
		IMPLEMENTATIONS.forEach(
				(name) -> binding.registerReflectionHints(reflection, ClassUtils.resolveClassName(name, classLoader)));
		Setting.all().stream().map(Setting::type).filter(Class::isEnum).forEach(reflection::registerType);
		reflection.registerType(TypeReference.of("com.sun.jndi.dns.DnsContextFactory"),
				MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
		OPTIONAL.forEach((name) -> reflection.registerTypeIfPresent(classLoader, name));
	}

}
