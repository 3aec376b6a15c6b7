package io.gossip.config;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.gossip.internal.security.NodeKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SecuritySettingsTests {

	private static final String GARBLED = "?secret secret";

	private static final String SHORT = Base64.getEncoder().encodeToString(new byte[31]);

	private static final String ZEROS = Base64.getEncoder().encodeToString(new byte[32]);

	private static final String TEXT = Base64.getEncoder()
		.encodeToString("abcdefgabcdefgabcdefgabcdefgabcd".getBytes(StandardCharsets.US_ASCII));

	private static GossipConfig config(UnaryOperator<GossipConfig.Builder> change) {
		return change.apply(GossipConfig.builder().set(Settings.CLUSTER, "orders")).build();
	}

	/** Wrong settings, with the setting and the words that the message must have. */
	private record Wrong(String setting, String problem, String remedy, UnaryOperator<GossipConfig.Builder> change) {
	}

	static Stream<Wrong> wrong() {
		String remedy = "openssl rand -base64 32";

		return Stream.of(new Wrong("security.key", "is empty", remedy, (s) -> s.set(Settings.KEY, "")),
				new Wrong("security.key", "is not in Base64", remedy, (s) -> s.set(Settings.KEY, GARBLED)),
				new Wrong("security.key", "in quotes", "Remove them", (s) -> s.set(Settings.KEY, '"' + KEY + '"')),
				new Wrong("security.key", "byte order mark", "Save its file",
						(s) -> s.set(Settings.KEY, "\uFEFF" + KEY)),
				new Wrong("security.key", "URL-safe", "each _ with /",
						(s) -> s.set(Settings.KEY, "_" + KEY.substring(1))),
				new Wrong("security.key", "is 31 bytes long", remedy, (s) -> s.set(Settings.KEY, SHORT)),
				new Wrong("security.key", "only 1 different", remedy, (s) -> s.set(Settings.KEY, ZEROS)),
				new Wrong("security.key", "only 7 different", remedy, (s) -> s.set(Settings.KEY, TEXT)),
				new Wrong("security.previous-key", "only 1 different", remedy,
						(s) -> s.set(Settings.KEY, KEY).set(Settings.PREVIOUS_KEY, ZEROS)),
				new Wrong("security.previous-key", "a key with the id 9145", "remove this one",
						(s) -> s.set(Settings.KEY, KEY).set(Settings.PREVIOUS_KEY, KEY)),
				new Wrong("security.previous-key", "is set", "set that one as security.key",
						(s) -> s.set(Settings.PREVIOUS_KEY, KEY)),
				new Wrong("security.accept-plaintext", "is true", "without security.key",
						(s) -> s.set(Settings.ACCEPT_PLAINTEXT, true)),
				new Wrong("security.accept-plaintext", "is true", "finish introducing encryption",
						(s) -> s.set(Settings.KEY, KEY)
							.set(Settings.PREVIOUS_KEY, OTHER_KEY)
							.set(Settings.ACCEPT_PLAINTEXT, true)));
	}

	@ParameterizedTest
	@MethodSource("wrong")
	void aWrongSettingIsNamedWithItsRemedyButNoKeyIsShown(Wrong wrong) {

		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> config(wrong.change))
			.satisfies((failure) -> {
				assertThat(failure.setting()).isEqualTo(wrong.setting);
				assertThat(failure).hasMessageContainingAll(wrong.problem, wrong.remedy, " must ");
				assertThat(failure.getCause()).isNull();
				assertThat(failure.toString()).doesNotContain(KEY, OTHER_KEY, GARBLED, SHORT, ZEROS, TEXT);
			});
	}

	@Test
	void theTextOfTheSettingsMasksTheKeys() {
		GossipConfig config = config(
				(settings) -> settings.set(Settings.KEY, KEY).set(Settings.PREVIOUS_KEY, OTHER_KEY));
		assertThat(config.toString()).contains("security.key=******", "security.previous-key=******")
			.doesNotContain(KEY.substring(0, 8), OTHER_KEY.substring(0, 8))
			.contains("cluster=orders", "leave.timeout=5s");
		assertThat(GossipConfig.defaults().toString()).contains("accept-plaintext=false").doesNotContain("***");
	}

	@Test
	void aLineBreakAfterTheKeyIsIgnored() {
		assertThat(NodeKeys.of(config((settings) -> settings.set(Settings.KEY, KEY + "\n"))).all())
			.hasToString("[9145]");
	}

}
