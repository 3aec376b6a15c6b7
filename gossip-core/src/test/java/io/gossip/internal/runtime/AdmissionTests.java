package io.gossip.internal.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.internal.runtime.Admission.State;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Gives a node with two seeds every series of up to six inputs. */
class AdmissionTests {

	private static final Member OLD = Member.of("old", "10.0.0.1:7946");

	private static final Member NEW = Member.of("new", "10.0.0.2:7946",
			Map.of(ServiceMetadata.NOT_READY, ServiceMetadata.STARTING));

	private static final List<Address> SEEDS = List.of(OLD.address(), NEW.address());

	private static final List<List<Input>> ORDERS = Stream
		.iterate(List.of(List.<Input>of()), (shorter) -> shorter.stream().flatMap(AdmissionTests::extend).toList())
		.limit(7)
		.flatMap(List::stream)
		.toList();

	private static Stream<List<Input>> extend(List<Input> order) {
		return Stream.of(Input.values()).map((input) -> Stream.concat(order.stream(), Stream.of(input)).toList());
	}

	private static Admission after(List<Input> order) {
		Admission admission = new Admission();
		order.forEach((input) -> input.action.accept(admission));
		return admission;
	}

	/** States the rules in terms of the whole history instead of the last state. */
	private static State expected(List<Input> order) {
		if (order.contains(Input.VIEW_WITH_OLD)) {
			return State.ADMITTED;
		}
		List<Input> before = order.stream().takeWhile((input) -> !input.name().startsWith("VIEW")).toList();
		List<Input> since = new ArrayList<>(order.subList(before.size(), order.size()));
		if (before.contains(Input.REFUSAL)) {
			boolean isAttemptOver = before.lastIndexOf(Input.TIMEOUT) > before.indexOf(Input.REFUSAL);
			return (isAttemptOver || !since.isEmpty()) ? State.REFUSED : State.UNDECIDED;
		}
		if (since.isEmpty()) {
			return State.UNDECIDED;
		}
		if (since.getFirst() == Input.VIEW_ALONE) {
			return State.ADMITTED;
		}
		since.retainAll(List.of(Input.REFUSAL, Input.OLD_IS_DOWN, Input.TIMEOUT));
		return since.isEmpty() ? State.PROVISIONAL
				: (since.getFirst() == Input.REFUSAL) ? State.REFUSED : State.ADMITTED;
	}

	@Test
	void everyOrderOfTheInputsEndsInTheStateThatTheRulesGive() {
		assertThat(ORDERS).hasSizeGreaterThan(100_000)
			.filteredOn((order) -> after(order).state() != expected(order))
			.isEmpty();
	}

	@Test
	void onlyARefusedNodeHasAReason() {
		assertThat(ORDERS).map(AdmissionTests::after)
			.allMatch((admission) -> "wrong key".equals(admission.refusal()) == (admission.state() == State.REFUSED));
	}

	@Test
	void newInstancesWithTheSameWrongKeyDoNotAdmitEachOther() {
		assertThat(after(List.of(Input.VIEW_WITH_NEW)).state()).isEqualTo(State.PROVISIONAL);
		assertThat(after(List.of(Input.VIEW_WITH_NEW, Input.REFUSAL, Input.TIMEOUT)).state()).isEqualTo(State.REFUSED);
		assertThat(after(List.of(Input.REFUSAL, Input.VIEW_WITH_NEW)).state()).isEqualTo(State.REFUSED);
	}

	@Test
	void aColdStartWhoseSeedsHaveAllJoinedWaitsForNobody() {
		Admission admission = new Admission();
		admission.onView(List.of(NEW), List.of(NEW.address()));
		assertThat(admission.state()).isEqualTo(State.ADMITTED);
	}

	private enum Input {

		REFUSAL((admission) -> admission.onRefusal("wrong key")),

		VIEW_ALONE((admission) -> admission.onView(List.of(), SEEDS)),

		VIEW_WITH_NEW((admission) -> admission.onView(List.of(NEW), SEEDS)),

		VIEW_WITH_OLD((admission) -> admission.onView(List.of(NEW, OLD), SEEDS)),

		OLD_IS_DOWN((admission) -> admission.onConnectionRefused(OLD.address())),

		NEW_IS_DOWN((admission) -> admission.onConnectionRefused(NEW.address())),

		TIMEOUT(Admission::onTimeout);

		@SuppressWarnings("ImmutableEnumChecker")
		private final Consumer<Admission> action;

		Input(Consumer<Admission> action) {
			this.action = action;
		}

	}

}
