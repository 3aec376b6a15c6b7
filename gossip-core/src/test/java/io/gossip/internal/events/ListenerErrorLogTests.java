package io.gossip.internal.events;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Events.joined;
import static org.assertj.core.api.Assertions.assertThat;

class ListenerErrorLogTests {

	private final CapturedLog logged = new CapturedLog();

	private final AtomicLong nowNanos = new AtomicLong();

	private final ListenerErrorLog log = new ListenerErrorLog(this.nowNanos::get);

	@AfterEach
	void release() {
		this.logged.close();
	}

	@Test
	void repeatedErrorsAreLoggedOnceAMinuteWithTheirNumber() {
		for (int i = 0; i < 5; i++) {
			this.log.log(joined(1), new IllegalStateException("planted"));
		}
		assertThat(this.logged.text()).containsOnlyOnce("failed on Joined").contains("planted", "\tat ");
		this.log.log(joined(1), new IllegalArgumentException("another place"));
		assertThat(this.logged.text()).contains("another place");
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
		this.log.log(joined(2), new IllegalStateException("planted"));
		assertThat(this.logged.text()).contains("This happened 4 more times since it was last logged.");
		assertThat(this.log.count()).isEqualTo(7);
	}

	@Test
	void theLogNamesTheMethodOfTheApplicationThatWasCalled() {
		RuntimeException error = new IllegalStateException("planted");
		error.setStackTrace(Stream
			.of("com.example.Repository#load", "com.example.Prices#onEvent", "java.lang.reflect.Method#invoke",
					Callbacks.class.getName() + "#invoke", "com.example.Main#main")
			.map((frame) -> frame.split("#"))
			.map((parts) -> new StackTraceElement(parts[0], parts[1], null, 1))
			.toArray(StackTraceElement[]::new));
		this.log.log(joined(1), error);
		assertThat(this.logged.text()).contains("callback com.example.Prices.onEvent failed");
	}

}
