package io.gossip.internal.events;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.ClusterView;
import io.gossip.ListenerErrors;
import io.gossip.internal.support.DaemonThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Events.joined;
import static org.assertj.core.api.Assertions.assertThat;

class ListenerErrorLogIT {

	private final PrintStream systemErr = System.err;

	private final ByteArrayOutputStream logged = new ByteArrayOutputStream();

	private final AtomicLong nowNanos = new AtomicLong();

	private final ListenerErrorLog log = new ListenerErrorLog(this.nowNanos::get);

	@BeforeEach
	void capture() {
		System.setErr(new PrintStream(this.logged, true, StandardCharsets.UTF_8));
	}

	@AfterEach
	void release() {
		System.setErr(this.systemErr);
	}

	@Test
	void repeatedErrorsAreLoggedOnceAMinuteWithTheirNumber() {
		for (int i = 0; i < 5; i++) {
			this.log.log(this, joined(1), new IllegalStateException("planted"));
		}
		assertThat(logged()).containsOnlyOnce("failed on Joined").contains("planted", "\tat ");
		this.log.log(this, joined(1), new IllegalArgumentException("another place"));
		assertThat(logged()).contains("another place");
		this.nowNanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
		this.log.log(this, joined(2), new IllegalStateException("planted"));
		assertThat(logged()).contains("This happened 4 more times since it was last logged.");
		assertThat(this.log.count()).isEqualTo(7);
	}

	@Test
	void eachErrorOfACompositeListenerIsCounted() {
		EventDispatcher dispatcher = new EventDispatcher(16, new DaemonThreads("errors-test"),
				new MembershipLog(ClusterView::of));
		dispatcher.open();
		dispatcher.subscribe((event) -> {
			throw new ListenerErrors(List.of(new IllegalStateException("one"), new IllegalStateException("two")));
		});
		dispatcher.dispatch(List.of(joined(1)));
		eventually("both are counted", () -> dispatcher.listenerErrors() == 2);
		dispatcher.close();
	}

	private String logged() {
		return this.logged.toString(StandardCharsets.UTF_8);
	}

}
