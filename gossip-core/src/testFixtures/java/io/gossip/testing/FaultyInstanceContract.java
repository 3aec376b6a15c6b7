package io.gossip.testing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.testing.FaultyService.Fault;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a caller must do about a {@link FaultyService}, with each HTTP client, with and
 * without a request body. The gateways need processes of their own, so two modules share
 * this table.
 *
 * @param <C> the type that names the clients
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class FaultyInstanceContract<C> {

	/** The clients' timeout. If a healthy instance exceeds it, no test fails. */
	protected static final Duration READ_TIMEOUT = Duration.ofMillis(300);

	private static final int EJECTING_CALLS = 3;

	private static final int CALLS = 12;

	private int calls;

	protected abstract List<C> clients();

	/** Returns a running application that uses a client and a way of balancing. */
	protected abstract Caller caller(C client, String balancing);

	Stream<Arguments> table() {
		return clients().stream()
			.flatMap((client) -> Stream.of("GET", "POST")
				.flatMap((method) -> Stream.of(Fault.values()).map((fault) -> Arguments.of(client, method, fault))));
	}

	Stream<Arguments> harmfulRows() {
		return table().filter((row) -> !((Fault) row.get()[2]).isHarmless());
	}

	@ParameterizedTest(name = "{0} {1} {2}")
	@MethodSource("table")
	void threeCallsWithoutAnAnswerEjectAnInstanceButNoStatusDoes(C client, String method, Fault fault)
			throws IOException {
		Caller caller = caller(client, "round-robin");
		try (FaultyService service = new FaultyService(caller.seed(), fault)) {
			warmUp(caller, method, service);
			Eventually.eventually("three failed calls", () -> {
				call(caller, method);
				return service.failedCalls() == EJECTING_CALLS || caller.hasEjected(service.faultyName());
			});
			assertThat(caller.hasEjected(service.faultyName())).isEqualTo(!fault.isAnswer());
		}
	}

	@ParameterizedTest(name = "{0} {1} {2}")
	@MethodSource("harmfulRows")
	void balancingByLatencyLosesNoMoreCallsThanRoundRobin(C client, String method, Fault fault) throws IOException {
		Caller caller = caller(client, "latency");
		try (FaultyService service = new FaultyService(caller.seed(), fault)) {
			warmUp(caller, method, service);
			for (int i = 0; i < CALLS; i++) {
				call(caller, method);
			}
			assertThat(service.failedCalls()).isBetween(1, fault.isAnswer() ? CALLS / 2 : EJECTING_CALLS);
		}
	}

	private void warmUp(Caller caller, String method, FaultyService service) {
		Eventually.eventually("a call to each instance", () -> {
			call(caller, method);
			return service.areBothCalled();
		});
		service.failFrom(this.calls);
	}

	private void call(Caller caller, String method) {
		try {
			caller.call(this.calls++, method.equals("POST") ? "tea" : null);
		}
		catch (RuntimeException ex) {
			// The service counts the calls that fail because of its fault.
		}
	}

	/** An application that calls the service {@code shop} through the load balancer. */
	public interface Caller {

		Address seed();

		/**
		 * Requests {@code /price?call=<call>}, and waits for the end of the call.
		 * @param body the body of a POST, or null for a GET
		 */
		void call(int call, String body);

		boolean hasEjected(String name);

	}

}
