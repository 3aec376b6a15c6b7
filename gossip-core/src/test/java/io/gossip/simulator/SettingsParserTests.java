package io.gossip.simulator;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.report.Durations;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class SettingsParserTests {

	private static final List<String> OF_THE_WORLD = List.of("transport.bind-address", "transport.port",
			"transport.port-range", "transport.advertise-address", "transport.advertise-port");

	@Test
	void everySettingHasItsNameFromApplicationYml() {
		Set<String> names = new TreeSet<>();
		for (RecordComponent concern : GossipConfig.class.getRecordComponents()) {
			if (!concern.getName().equals("node") && !concern.getName().equals("security")) {
				for (RecordComponent setting : concern.getType().getRecordComponents()) {
					names.add(kebab(concern.getName()) + "." + kebab(setting.getName()));
				}
			}
		}
		OF_THE_WORLD.forEach(names::remove);
		assertThat(SettingsParser.names()).containsExactlyElementsOf(names);
	}

	private static String kebab(String camel) {
		return camel.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
	}

	@Test
	void everySettingChangesOnlyItsOwnValue() throws ReflectiveOperationException {
		for (RecordComponent concern : GossipConfig.class.getRecordComponents()) {
			Object defaults = concern.getAccessor().invoke(GossipConfig.defaults());
			for (RecordComponent setting : concern.getType().getRecordComponents()) {
				String name = kebab(concern.getName()) + "." + kebab(setting.getName());
				if (SettingsParser.names().contains(name)) {
					assertOwn(name, setting, concern, defaults);
				}
			}
		}
	}

	private static String another(Enum<?> constant) {
		Enum<?>[] all = constant.getDeclaringClass().getEnumConstants();
		return kebab(all[(constant.ordinal() + 1) % all.length].name().toLowerCase(Locale.ROOT));
	}

	private static void assertOwn(String name, RecordComponent setting, RecordComponent concern, Object defaults)
			throws ReflectiveOperationException {
		Object value = setting.getAccessor().invoke(defaults);
		// The probe interval must have room for two pings, so it may only grow. All other
		// settings may shrink.
		long millis = name.endsWith("probe-interval") ? 1 : -1;
		String changed = (value instanceof Duration duration) ? Durations.text(duration.plusMillis(millis))
				: (value instanceof Enum<?> constant) ? another(constant) : (value instanceof Double share)
						? Double.toString(share / 2) : Integer.toString((Integer) value - 1);
		GossipConfig.Builder builder = GossipConfig.builder();
		SettingsParser.apply(builder, name, changed);
		GossipConfig config = builder.build();
		for (RecordComponent other : GossipConfig.class.getRecordComponents()) {
			if (other.getName().equals(concern.getName())) {
				for (RecordComponent sibling : concern.getType().getRecordComponents()) {
					Object now = sibling.getAccessor().invoke(concern.getAccessor().invoke(config));
					Object before = sibling.getAccessor().invoke(defaults);
					assertThat(Objects.equals(now, before)).as(name + " and " + sibling.getName())
						.isEqualTo(!sibling.getName().equals(setting.getName()));
				}
			}
			else {
				assertThat(other.getAccessor().invoke(config))
					.isEqualTo(other.getAccessor().invoke(GossipConfig.defaults()));
			}
		}
	}

	@Test
	void thePrefixGossipIsOptional() {
		GossipConfig.Builder builder = GossipConfig.builder();
		SettingsParser.apply(builder, "gossip.dissemination.gossip-fanout", "4");
		assertThat(builder.build().dissemination().gossipFanout()).isEqualTo(4);
	}

	@Test
	void valuesAreWrittenAsInApplicationYml() {
		GossipConfig.Builder builder = GossipConfig.builder();
		SettingsParser.apply(builder, "leave.timeout", "PT7S");
		SettingsParser.apply(builder, "healing.interval", "2500");
		SettingsParser.apply(builder, "limits.max-metadata-size", "2KB");
		SettingsParser.apply(builder, "transport.max-frame-size", "65536B");
		GossipConfig config = builder.build();
		assertThat(config.leave().timeout()).isEqualTo(Duration.ofSeconds(7));
		assertThat(config.healing().interval()).isEqualTo(Duration.ofMillis(2500));
		assertThat(config.limits().maxMetadataSize()).isEqualTo(2048);
		assertThat(config.transport().maxFrameSize()).isEqualTo(65536);
	}

	@Test
	void theErrorNamesTheUnknownSettingOrTheWrongValue() {
		GossipConfig.Builder builder = GossipConfig.builder();
		assertThatIllegalArgumentException().isThrownBy(() -> SettingsParser.apply(builder, "node.name", "x"))
			.withMessageStartingWith(
					"setting 'node.name' is unknown or has no effect in the simulator; choose one of ");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> SettingsParser.apply(builder, "dissemination.max-sends", "many"))
			.withMessage("setting 'dissemination.max-sends' is 'many', which is not a number");
		assertThatIllegalArgumentException().isThrownBy(() -> SettingsParser.apply(builder, "leave.timeout", "soon"))
			.withMessageStartingWith("setting 'leave.timeout': 'soon' is not a duration");
	}

}
