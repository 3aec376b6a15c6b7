package io.gossip.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that the types under the compatibility promise can evolve after a release.
 * {@link ArchitectureTests} runs these tests.
 */
abstract class PublicApiTests {

	private final List<JavaClass> api = ArchitectureTests.CODE.stream()
		.filter((type) -> type.getModifiers().contains(JavaModifier.PUBLIC))
		.filter((type) -> !type.getPackageName().matches(".*\\.(internal|spi|cli)\\b.*"))
		.toList();

	/**
	 * A new component would break the constructor and the patterns of a record, so all
	 * others must be excluded from the compatibility check.
	 */
	@Test
	void onlyTypesThatWillNeverGainAFieldAreRecords() throws IOException {
		String pom = Files.readString(Path.of("../pom.xml"));
		assertThat(this.api).filteredOn(JavaClass::isRecord)
			.filteredOn((type) -> !pom.contains("<exclude>" + type.getEnclosingClass().orElse(type).getName() + "<"))
			.extracting(JavaClass::getSimpleName)
			.containsExactlyInAnyOrder("NodeId", "Zone");
	}

	@Test
	void noPublicSignatureNamesATypeOfNetty() {
		List<JavaMember> members = this.api.stream()
			.flatMap((type) -> type.getMembers().stream())
			.filter((member) -> member.getModifiers().contains(JavaModifier.PUBLIC))
			.toList();
		assertThat(members).isNotEmpty()
			.noneMatch((member) -> member.getAllInvolvedRawTypes()
				.stream()
				.anyMatch((type) -> type.getPackageName().startsWith("io.netty")));
	}

}
