package io.gossip.simulator.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.simulator.cli.report.Durations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class SettingsParserTests {

	private static final List<String> OF_THE_WORLD = List.of("cluster", "node.", "transport.", "security.", "sentinels",
			"join.", "discovery.", "ownership.", "revocation.", "advanced.security.", "advanced.gauges.");

	static List<Setting<?>> settings() {
		return Setting.all()
			.stream()
			.filter((setting) -> OF_THE_WORLD.stream().noneMatch(setting.name()::startsWith))
			.toList();
	}

	@Test
	void aDurationWithoutAUnitIsRefusedUnlessItIsZero() {
		GossipConfig.Builder builder = GossipConfig.builder();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> SettingsParser.apply(builder, "failure-detection.tolerated-pause", "5"))
			.withMessageContaining("must have a unit, such as 5s");
		SettingsParser.apply(builder, "failure-detection.tolerated-pause", "0");
		assertThat(builder.build().get(Settings.TOLERATED_PAUSE)).isZero();
	}

	@Test
	void aFileWithAByteOrderMarkOrALatin1CommentIsRead(@TempDir Path folder) throws IOException {
		Path marked = Files.writeString(folder.resolve("a"), "\uFEFFleave.timeout=3s");
		Path latin = Files.writeString(folder.resolve("b"), "# f\u00fcr Tests\nleave.timeout=3s",
				StandardCharsets.ISO_8859_1);
		assertThat(List.of(marked, latin)).map((file) -> SettingsFile.read(file.toString()))
			.containsOnly(List.of(Map.entry("leave.timeout", "3s")));
	}

	@Test
	void everySettingOfTheProtocolHasItsNameFromApplicationYml() {
		assertThat(SettingsParser.names())
			.containsExactlyElementsOf(settings().stream().map(Setting::name).sorted().toList())
			.contains("preset", "failure-detection.probe-interval", "advanced.limits.max-members");
	}

	@ParameterizedTest
	@MethodSource("settings")
	void everySettingChangesOnlyItsOwnValue(Setting<?> setting) {
		Object value = GossipConfig.defaults().get(setting);
		// The probe interval must have room for two pings, so it may only grow. All other
		// settings may shrink.
		long millis = setting.equals(Settings.PROBE_INTERVAL) ? 1 : -1;
		Object changed = (value instanceof Duration duration) ? duration.plusMillis(millis)
				: (value instanceof Enum<?> constant) ? another(constant)
						: (value instanceof Double share) ? (Object) (share / 2) : (Object) ((Integer) value - 1);
		GossipConfig.Builder builder = GossipConfig.builder();
		SettingsParser.apply(builder, setting.name(), (changed instanceof Duration duration) ? Durations.text(duration)
				: changed.toString().toLowerCase(Locale.ROOT).replace('_', '-'));
		assertThat(builder.build().get(setting)).isEqualTo(changed);
		assertThat(builder.set(setting, null).build()).hasToString(GossipConfig.defaults().toString());
	}

	private static Enum<?> another(Enum<?> constant) {
		Enum<?>[] all = constant.getDeclaringClass().getEnumConstants();
		return all[(constant.ordinal() + 1) % all.length];
	}

	@Test
	void thePrefixGossipIsOptional() {
		GossipConfig.Builder builder = GossipConfig.builder();
		SettingsParser.apply(builder, "gossip.advanced.dissemination.gossip-fanout", "4");
		assertThat(builder.build().get(AdvancedSettings.GOSSIP_FANOUT)).isEqualTo(4);
	}

	@Test
	void valuesAreWrittenAsInApplicationYml() {
		GossipConfig.Builder builder = GossipConfig.builder();
		SettingsParser.apply(builder, "leave.timeout", "PT7S");
		SettingsParser.apply(builder, "advanced.healing.interval", "2500ms");
		SettingsParser.apply(builder, "advanced.limits.max-metadata-size", "2KB");
		SettingsParser.apply(builder, "advanced.transport.max-frame-size", "65536B");
		GossipConfig config = builder.build();
		assertThat(config.get(Settings.LEAVE_TIMEOUT)).isEqualTo(Duration.ofSeconds(7));
		assertThat(config.get(AdvancedSettings.HEALING_INTERVAL)).isEqualTo(Duration.ofMillis(2500));
		assertThat(config.get(AdvancedSettings.MAX_METADATA_SIZE)).isEqualTo(2048);
		assertThat(config.get(AdvancedSettings.MAX_FRAME_SIZE)).isEqualTo(65536);
	}

	@Test
	void theErrorNamesTheUnknownSettingOrTheWrongValue() {
		GossipConfig.Builder builder = GossipConfig.builder();
		assertThatIllegalArgumentException().isThrownBy(() -> SettingsParser.apply(builder, "node.name", "x"))
			.withMessageStartingWith(
					"setting 'node.name' is unknown or has no effect in the simulator; choose one of ");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> SettingsParser.apply(builder, "advanced.dissemination.max-sends", "many"))
			.withMessage("setting 'advanced.dissemination.max-sends' is 'many', which is not a number");
		assertThatIllegalArgumentException().isThrownBy(() -> SettingsParser.apply(builder, "leave.timeout", "soon"))
			.withMessageStartingWith("setting 'leave.timeout': 'soon' is not a duration");
	}

}
