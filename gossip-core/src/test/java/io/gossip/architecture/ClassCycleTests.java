package io.gossip.architecture;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import com.tngtech.archunit.core.domain.JavaClass;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Classes that depend on each other can only be understood together.
 * {@link ArchitectureTests} runs this test.
 */
abstract class ClassCycleTests {

	@Test
	void noCycleOfInternalClassesHasMoreThanEightMembers() {
		Map<String, Set<String>> uses = new TreeMap<>();
		for (JavaClass type : ArchitectureTests.CODE) {
			Set<String> used = uses.computeIfAbsent(outermost(type), (name) -> new TreeSet<>());
			type.getDirectDependenciesFromSelf().forEach((each) -> used.add(outermost(each.getTargetClass())));
		}
		uses.keySet().removeIf((name) -> !name.contains(".internal."));
		Map<String, Set<String>> reached = new TreeMap<>();
		uses.keySet().forEach((name) -> reached.put(name, reach(name, uses, new TreeSet<>())));
		List<List<String>> cycles = uses.keySet()
			.stream()
			.map((name) -> reached.get(name).stream().filter((other) -> reached.get(other).contains(name)).toList())
			.filter((cycle) -> cycle.size() > 1)
			.distinct()
			.toList();
		// The report shows how close each cycle is to the limit.
		cycles.forEach((cycle) -> System.out.println(cycle.size() + " " + cycle));
		assertThat(cycles).isNotEmpty().allSatisfy((cycle) -> assertThat(cycle).hasSizeLessThanOrEqualTo(8));
	}

	private static String outermost(JavaClass type) {
		return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
	}

	private static Set<String> reach(String name, Map<String, Set<String>> uses, Set<String> found) {
		if (uses.containsKey(name) && found.add(name)) {
			uses.get(name).forEach((next) -> reach(next, uses, found));
		}
		return found;
	}

}
