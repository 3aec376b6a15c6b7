package io.gossip.simulator;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The table shows the worst result of each scenario and replaces the old table. */
class ScaleTableTests {

	@Test
	void aScenarioHasOneRowWithTheWorstOfEachFigure() {
		String table = ScaleTable
			.markdown(List.of("| `crash` | 2 | p50 <= 5000: **3576.6**<br>p99 <= 9000: **8219.2** |",
					"| join | 1 | seed **1,300,000** B/s (2,000,000), **8.3** s |",
					"| `crash` | 1 | p50 <= 5000: **3630.9**<br>p99 <= 9000: **8049.2** |"));
		assertThat(table).isEqualTo("""
				| scenario | the worst of the seeds | seeds |
				|---|---|---|
				| `crash` | p50 <= 5000: **3,631**<br>p99 <= 9000: **8,219** | 1, 2 |
				| join | seed **1,300,000** B/s (2,000,000), **8.3** s | 1 |
				""");
	}

	@Test
	void onlyConsecutiveSeedsAreShownAsARange() {
		assertThat(ScaleTable.markdown(List.of("| tail | 1 to 3 | **3** |", "| tail | 4 | **4** |",
				"| loss | 1 to 2 | **0** |", "| loss | 4 | **0** |")))
			.contains("| tail | **4** | 1 to 4 |", "| loss | **0** | 1, 2, 4 |");
	}

	@Test
	void theTableReplacesTheOneBetweenTheMarks() {
		String text = "before\n<!-- scale: begin -->\nold\n<!-- scale: end -->\nafter\n";
		assertThat(ScaleTable.replaced(text, "scale", "new\n"))
			.isEqualTo("before\n<!-- scale: begin -->\nnew\n<!-- scale: end -->\nafter\n");
		assertThatIllegalArgumentException().isThrownBy(() -> ScaleTable.replaced("nothing", "scale", "new\n"))
			.withMessageContaining("scale: begin");
	}

}
