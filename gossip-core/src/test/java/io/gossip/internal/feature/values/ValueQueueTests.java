package io.gossip.internal.feature.values;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

import io.gossip.ClusterValueChanged;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ValueQueueTests {

	private final VirtualTime time = new VirtualTime();

	private final ValueQueue queue = new ValueQueue(
			new Callbacks(this.time.newScheduler(), new Warnings(() -> 0, () -> "node")));

	private final Map<String, String> heard = new HashMap<>();

	@BeforeEach
	void subscribe() {
		this.queue.subscribe((change) -> this.heard.put(change.key(), change.newValue()));
	}

	private void change(String key, String before, String after) {
		assertThat(this.queue.publish(new ClusterValueChanged(key, before, after, "writer", Instant.EPOCH))).isTrue();
	}

	@Test
	void aSlowListenerMissesNoLastValue() {
		for (int i = 0; i < 5000; i++) {
			change("a", "" + i, "" + (i + 1));
			change("b", "" + i, "x" + i);
			assertThat(this.queue.queued()).isLessThanOrEqualTo(ValueQueue.MAX_QUEUED + 1);
		}
		this.time.runDue();
		assertThat(this.heard).isEqualTo(Map.of("a", "5000", "b", "x4999"));
	}

	@Test
	void aSlowListenerDoesNotEndWithAValueThatWasTakenBack() {
		for (int i = 0; i < 1000; i++) {
			change("a", "" + i, "" + (i + 1));
		}
		change("a", "1000", "0");
		change("last", "", "x");
		this.time.runDue();
		assertThat(this.heard).containsKey("last");
		assertThat(this.heard.getOrDefault("a", "0")).isEqualTo("0");
	}

}
