package io.gossip.internal.support;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class FairExecutorTests {

	@Test
	void aFloodFromOneSourceNeitherDelaysNorDisplacesAnother() {
		List<Runnable> turns = new ArrayList<>();
		List<String> done = new ArrayList<>();
		FairExecutor<String> executor = new FairExecutor<>(turns::add, 4);
		for (int i = 0; i < 100; i++) {
			String source = (i == 50) ? "newcomer" : "flood";
			executor.execute(source, () -> done.add(source));
		}
		turns.forEach(Runnable::run);
		assertThat(done).containsExactly("flood", "newcomer", "flood", "flood");
	}

}
