package io.gossip.internal.protocol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import io.gossip.internal.protocol.Timer.Kind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TimersTests {

	private final Timers timers = new Timers();

	private final Map<Kind, Timer> all = new EnumMap<>(Kind.class);

	private final List<Kind> fired = new ArrayList<>();

	TimersTests() {
		for (Kind kind : Kind.values()) {
			this.all.put(kind, this.timers.create(kind, (nowNanos) -> this.fired.add(kind)));
		}
	}

	@Test
	void theEarliestTimerFiresFirstWhateverWasArmedAndDisarmedBefore() {
		Map<Kind, Long> deadlines = new EnumMap<>(Kind.class);
		SplittableRandom random = new SplittableRandom(1);
		for (int i = 0; i < 100_000; i++) {
			Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
			if (random.nextInt(3) > 0) {
				deadlines.put(kind, random.nextLong(20));
				this.all.get(kind).arm(deadlines.get(kind));
			}
			else if (random.nextBoolean()) {
				deadlines.remove(kind);
				this.all.get(kind).disarm();
			}
			else {
				Kind next = deadlines.keySet().stream().min(Comparator.comparing(deadlines::get)).orElse(null);
				this.fired.clear();
				assertThat(this.timers.fireNext(20)).isEqualTo(next != null);
				assertThat(this.fired).isEqualTo((next == null) ? List.of() : List.of(next));
				deadlines.remove(next);
			}
			assertThat(this.timers.nextDeadline())
				.isEqualTo(deadlines.values().stream().min(Comparator.naturalOrder()).orElse(Timers.NO_DEADLINE));
		}
	}

}
