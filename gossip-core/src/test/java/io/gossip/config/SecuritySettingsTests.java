package io.gossip.config;

import java.util.Base64;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.gossip.GossipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class SecuritySettingsTests {

	private static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	private static final String OTHER = "BAsSGSAnLjU8Q0pRWF9mbXR7gomQl56lrLO6wcjP1t0=";

	private static GossipConfig config(UnaryOperator<SecuritySettings> change) {
		return GossipConfig.builder().node((node) -> node.withCluster("orders")).security(change).build();
	}

	/** Wrong settings, with the setting and the words that the message must have. */
	private record Wrong(String setting, String problem, String remedy, UnaryOperator<SecuritySettings> change) {
	}

	static Stream<Wrong> wrong() {
		String remedy = "openssl rand -base64 32";
		String zeros = Base64.getEncoder().encodeToString(new byte[32]);
		String text = Base64.getEncoder().encodeToString("abcdefgabcdefgabcdefgabcdefgabcd".getBytes());
		return Stream.of(new Wrong("security.key", "is empty", remedy, (s) -> s.withKey("")),
				new Wrong("security.key", "is not in Base64", remedy, (s) -> s.withKey("?secret secret")),
				new Wrong("security.key", "is 31 bytes long", remedy,
						(s) -> s.withKey(Base64.getEncoder().encodeToString(new byte[31]))),
				new Wrong("security.key", "only 1 different", remedy, (s) -> s.withKey(zeros)),
				new Wrong("security.key", "only 7 different", remedy, (s) -> s.withKey(text)),
				new Wrong("security.previous-key", "only 1 different", remedy,
						(s) -> s.withKey(KEY).withPreviousKey(zeros)),
				new Wrong("security.previous-key", "a key with the id 9145", "remove this one",
						(s) -> s.withKey(KEY).withPreviousKey(KEY)),
				new Wrong("security.previous-key", "is set", "set that one as security.key",
						(s) -> s.withPreviousKey(KEY)),
				new Wrong("security.accept-plaintext", "is true", "without security.key",
						(s) -> s.withAcceptPlaintext(true)),
				new Wrong("security.accept-plaintext", "is true", "first seal the cluster",
						(s) -> s.withKey(KEY).withPreviousKey(OTHER).withAcceptPlaintext(true)));
	}

	@ParameterizedTest
	@MethodSource("wrong")
	void aWrongSettingIsNamedWithItsRemedyButNoKeyIsShown(Wrong wrong) {
		SecuritySettings settings = wrong.change.apply(SecuritySettings.DEFAULTS);
		assertThatExceptionOfType(GossipException.InvalidSetting.class).isThrownBy(() -> config(wrong.change))
			.satisfies((failure) -> {
				assertThat(failure.setting()).isEqualTo(wrong.setting);
				assertThat(failure).hasMessageContainingAll(wrong.problem, wrong.remedy, " must ");
				assertThat(failure.getCause()).isNull();
				assertThat(Stream.of(settings.key(), settings.previousKey())
					.filter((key) -> key != null && !key.isEmpty())).noneMatch(failure.toString()::contains);
			});
	}

	@Test
	void theTextOfTheSettingsHasKeyIdsInsteadOfKeys() {
		GossipConfig config = config((settings) -> settings.withKey(KEY).withPreviousKey(OTHER));
		assertThat(config.toString()).contains("key=id 9145", "previousKey=id ")
			.doesNotContain(KEY.substring(0, 8), OTHER.substring(0, 8));
		assertThat(config.security().toString()).contains("key=set").doesNotContain(KEY.substring(0, 8));
		assertThat(GossipConfig.defaults().toString()).contains("key=none, previousKey=none, acceptPlaintext=false");
		assertThat(config.toString()).contains("leave=" + config.leave(), "node=" + config.node());
	}

	@Test
	void aLineBreakAfterTheKeyIsIgnored() {
		assertThat(config((settings) -> settings.withKey(KEY + "\n")).security().keys("orders")).hasToString("[9145]");
	}

}
