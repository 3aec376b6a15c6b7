package io.gossip.internal.transport;

import java.net.InetAddress;
import java.util.List;

import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.internal.seeds.SeedSource;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node without a key or certificates on the loopback interface, like the
 * protected mode of Redis. The check belongs to the start and not to the configuration,
 * because a build that only creates the beans, such as a training run, has no secrets.
 */
public final class ProtectedMode {

	private static final String NOT_LOOPBACK = " is neither localhost nor a loopback address";

	private ProtectedMode() {
	}

	/**
	 * Checks that a node in protected mode is not meant to talk to other hosts.
	 * @param seeds the fixed seeds, or null if a provider supplies them
	 * @throws InvalidSettingException if the node needs a key
	 */
	public static void check(GossipConfig config, @Nullable List<String> seeds) {
		if (!config.isProtectedMode()) {
			return;
		}
		if (seeds == null) {
			throw keyNeeded("the seeds come from a SeedProvider, a bean or the database, which may name other hosts",
					". On a developer's machine, gossip.enabled=false runs a Spring application on its own");
		}
		for (String seed : seeds) {
			if (!isLoopbackSeed(seed)) {
				throw keyNeeded("the seed '" + seed + "'" + NOT_LOOPBACK, "");
			}
		}
		for (Setting<String> setting : List.of(Settings.BIND_ADDRESS, Settings.ADVERTISE_ADDRESS)) {
			String address = config.find(setting).orElse(null);
			if (address != null && !isLoopback(address.strip())) {
				throw keyNeeded("gossip." + setting + " '" + address + "'" + NOT_LOOPBACK, "");
			}
		}
		InetAddress bound = HostAddresses.toBind(config);
		if (!bound.isLoopbackAddress()) {
			throw keyNeeded("this host resolves localhost to " + bound.getHostAddress(), "");
		}
	}

	/** Returns whether a seed can only lead to this host. */
	public static boolean isLoopbackSeed(String seed) {
		return SeedSource.parse(seed) instanceof SeedSource.Host host && isLoopback(host.name());
	}

	/** Decides by the text alone, because a name may resolve differently later. */
	private static boolean isLoopback(String host) {
		InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
		return (literal != null) ? literal.isLoopbackAddress() : host.equalsIgnoreCase("localhost");
	}

	/** No other message may name the setting that turns the protected mode off. */
	private static InvalidSettingException keyNeeded(String reason, String alternative) {
		return new InvalidSettingException(Settings.KEY.name(), "not set", "must be set, because " + reason
				+ ". Without a key or certificates, a node stays on the loopback interface, since anyone who reaches"
				+ " its port could join the cluster. Generate a key with 'openssl rand -base64 32', and give it to all"
				+ " members as gossip.security.key. If you trust everyone on your network, you can set gossip."
				+ Settings.ALLOW_UNENCRYPTED + "=true instead" + alternative);
	}

}
