package io.gossip.architecture;

import java.util.List;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the code keeps every {@link ArchitectureRule}, and that every rule reports
 * the violations planted for it. Each rule has one fixture class named {@code Planted},
 * and each member of that class is a violation.
 */
class ArchitectureTests {

	private static final String ROOT = "io.gossip";

	private static final String FIXTURES = ROOT + ".architecture.fixture.";

	/**
	 * The import takes seconds. The other tests that need it are nested in this class, so
	 * that they run in the same JVM.
	 */
	static final JavaClasses CODE = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages(ROOT);

	@ParameterizedTest
	@EnumSource
	void theCodeKeepsTheRule(ArchitectureRule rule) {
		rule.over(ROOT).check(CODE);
	}

	@ParameterizedTest
	@EnumSource
	void theRuleReportsEveryPlantedViolation(ArchitectureRule rule) {
		String root = FIXTURES + rule.fixture();
		JavaClasses fixture = new ClassFileImporter().importPackages(root);
		List<String> reported = rule.over(root).evaluate(fixture).getFailureReport().getDetails();
		List<String> planted = fixture.stream()
			.filter((type) -> type.getSimpleName().equals("Planted"))
			.flatMap((type) -> wrongIn(type).stream())
			.toList();
		assertThat(planted).as("planted in %s", root).isNotEmpty();
		assertThat(planted).as("planted and reported: %s", reported)
			.allMatch((wrong) -> reported.stream().anyMatch((line) -> line.contains(wrong)));
	}

	private static List<String> wrongIn(JavaClass type) {
		List<String> members = type.getMembers()
			.stream()
			.filter((member) -> !member.getModifiers().contains(JavaModifier.SYNTHETIC))
			.filter((member) -> !member.getName().equals("<init>"))
			.map(JavaMember::getFullName)
			.toList();
		return members.isEmpty() ? List.of(type.getFullName()) : members;
	}

	@Nested
	class ClassCycles extends ClassCycleTests {

	}

	@Nested
	class PublicApi extends PublicApiTests {

	}

}
