package io.gossip.internal.feature.values;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.state.StateFile;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import io.gossip.internal.text.Names;
import io.gossip.spi.ValueStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of values that one environment of a service has in {@code ~/.gossip}. Each
 * key has its own, because two environments on one host may differ in nothing but their
 * seeds and keys.
 */
final class HomeFiles {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.values");

	private static final String NO_KEY = "no-key";

	private final Path directory;

	private final String base;

	private final Warnings warnings;

	private final ValueFile own;

	/**
	 * The file of the key, or of the lack of one, that the cluster is moving away from.
	 */
	private final List<ValueFile> predecessors = new ArrayList<>();

	/** The file whose name has no key, which belongs to the first start that finds it. */
	private final ValueFile unclaimed;

	HomeFiles(Path home, String environment, GossipConfig config, Warnings warnings) {
		String service = Objects.requireNonNullElse(Names.normalizeService(config.find(Settings.SERVICE).orElse(null)),
				"");
		String scope = service + "\n" + config.get(Settings.PORT) + "\n" + environment;
		this.directory = home.resolve(".gossip");
		this.base = StateFile.fileName(service.isEmpty() ? "node" : service,
				NodeId.ofName(config.get(Settings.CLUSTER), scope));
		this.warnings = warnings;
		this.own = file(
				"-" + tagOf(config, Settings.KEY).orElse(config.sslContext().isPresent() ? "certificate" : NO_KEY));
		this.unclaimed = file("");
		tagOf(config, Settings.PREVIOUS_KEY)
			.or(() -> Optional.of(NO_KEY).filter((tag) -> config.get(Settings.ACCEPT_PLAINTEXT)))
			.ifPresent((tag) -> this.predecessors.add(file("-" + tag)));
	}

	private static Optional<String> tagOf(GossipConfig config, Setting<String> key) {
		return config.find(key).map((secret) -> "key-" + ClusterKey.parse(secret, config.get(Settings.CLUSTER)));
	}

	private ValueFile file(String tag) {
		return new ValueFile(StateFile.Entries.ofValues(this.directory, this.base + tag), StoreKind.HOME_FILE,
				this.warnings);
	}

	/** Returns every file whose values belong to this node. */
	List<ValueFile> all() {
		return Stream.concat(Stream.of(this.own, this.unclaimed), this.predecessors.stream()).toList();
	}

	/** Returns the store of a node that has no other place for its values. */
	ValueStore asStore() {
		if (all().stream().noneMatch(ValueFile::exists)) {
			mentionOtherKeys();
		}
		else {
			warnOfNewerFiles();
		}
		return MigratingValueStore.of(
				MigratingValueStore.of(this.own, this.predecessors, MigratingValueStore.Rule.KEEP, this.warnings),
				List.of(this.unclaimed), MigratingValueStore.Rule.ADOPT, this.warnings);
	}

	private void mentionOtherKeys() {
		List<String> others = filesOfOtherKeys().map(File::getName).toList();
		if (!others.isEmpty()) {
			LOGGER.warn(
					"This node does not read the cluster values in {} in {}, because they were saved with another"
							+ " encryption key or without encryption. If they belong to this environment, stop the"
							+ " node, and rename that file to {}",
					String.join(" or ", others), this.directory, this.own.path().getFileName());
		}
	}

	/** Such a file is never written, because it may belong to another environment. */
	private void warnOfNewerFiles() {
		long ownMillis = all().stream().mapToLong((file) -> file.path().toFile().lastModified()).max().orElse(0);
		filesOfOtherKeys().filter((other) -> other.lastModified() > ownMillis && differsFromOwn(other))
			.forEach((other) -> this.warnings.raise(Warning.STATE_UNUSABLE, other.toString(),
					"This node may use outdated cluster values, because " + other
							+ " was saved later than its own file,"
							+ " with another encryption key or without encryption. That file may belong to this"
							+ " environment, for example if you have rolled back the encryption key. If it does,"
							+ " stop the node and copy the file to " + this.own.path().getFileName()));
	}

	private boolean differsFromOwn(File other) {
		try {
			return Files.mismatch(other.toPath(), this.own.path()) >= 0;
		}
		catch (IOException ex) {
			return true;
		}
	}

	private Stream<File> filesOfOtherKeys() {
		File[] files = this.directory.toFile()
			.listFiles((_, name) -> name.startsWith(this.base + "-") && name.endsWith(".values"));
		return (files != null) ? Stream.of(files).sorted() : Stream.empty();
	}

}
