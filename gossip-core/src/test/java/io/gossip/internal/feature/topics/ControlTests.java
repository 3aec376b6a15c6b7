package io.gossip.internal.feature.topics;

import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ControlTests {

	private static Stream<Control> messagesAbout(String topic) {
		return Stream.of(new Control.Summary(1, 2, 3, true, Map.of(topic, 4L)), new Control.Fetch(topic, 1, 2, 3, 4),
				new Control.Replay(topic, 1, 2, 3, true), new Control.Rewind(topic, 1, 2));
	}

	@Test
	void aMessageAboutATopicThatCannotBeCreatedIsMalformed() {
		assertThat(messagesAbout("t".repeat(64)))
			.allMatch((control) -> control.equals(Control.decode(control.encode())));
		assertThat(Stream.of("", "a\nb", "t".repeat(65), "ä".repeat(33)).flatMap(ControlTests::messagesAbout))
			.allMatch((control) -> Control.decode(control.encode()) == null);
	}

}
