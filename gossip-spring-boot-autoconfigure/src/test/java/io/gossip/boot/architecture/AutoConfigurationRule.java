package io.gossip.boot.architecture;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasModifiers.Predicates.modifier;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.members;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/**
 * The architecture rules of the auto-configuration module. Each rule takes a root
 * package, so that it can check the code and also the violations planted under
 * {@code fixture}.
 */
enum AutoConfigurationRule {

	AUTO_CONFIGURATIONS_ARE_PUBLIC_AND_FINAL((root) -> classes().that()
		.areAnnotatedWith(AutoConfiguration.class)
		.should()
		.bePublic()
		.andShould()
		.haveModifier(JavaModifier.FINAL)
		.because("Spring Boot finds them by name, and no class extends them")),

	CONFIGURATIONS_HAVE_NO_PUBLIC_MEMBERS((root) -> members().that()
		.areDeclaredInClassesThat()
		.areMetaAnnotatedWith(Configuration.class)
		.should()
		.notBePublic()
		.because("the beans of a configuration are not an API")),

	BEAN_METHODS_ARE_PACKAGE_PRIVATE((root) -> methods().that()
		.areAnnotatedWith(Bean.class)
		.should()
		.bePackagePrivate()
		.because("only the Spring container calls them")),

	BEAN_METHODS_NAME_NO_MISSING_CLASS((root) -> methods().that()
		.areAnnotatedWith(Bean.class)
		.should()
		.notBeAnnotatedWith(ConditionalOnClass.class)
		.because("the class of the method is loaded before the check: put the condition on a nested class")),

	BEANS_ARE_NO_EXECUTORS((root) -> methods().that()
		.areAnnotatedWith(Bean.class)
		.should()
		.notHaveRawReturnType(assignableTo(Executor.class))
		.because("an Executor bean makes Spring Boot drop the application's own task executor")),

	ONLY_THE_FLOORS_FOR_USERS_ARE_TOUCHED((root) -> noClasses().that()
		.resideInAPackage(root + "..")
		.should()
		.dependOnClassesThat(resideInAPackage("io.gossip..").and(not(resideInAnyPackage("io.gossip", "io.gossip.config",
				"io.gossip.diagnostics", "io.gossip.internal.runtime", "io.gossip.cache", "io.gossip.micrometer",
				"io.gossip.internal.ownership", "io.gossip.internal.protocol", "io.gossip.revocation",
				"io.gossip.internal.topics", root + ".."))))
		.because("the Spring module may use only the public packages of gossip-core")),

	OPTIONAL_TECHNOLOGY_HAS_A_PACKAGE_OF_ITS_OWN((root) -> CompositeArchRule
		.of(Map
			.of("endpoint", "org.springframework.boot.actuate..", "health", "org.springframework.boot.health..",
					"metrics", "io.micrometer..", "web", "org.springframework.boot.web.server..", "test",
					"org.springframework.test..", "cloud", "org.springframework.cloud..", "grpc",
					"org.springframework.grpc..", "rsocket", "org.springframework.boot.rsocket..", "zookeeper",
					"org.apache.curator..")
			.entrySet()
			.stream()
			.map((owner) -> noClasses().that()
				.resideInAPackage(root + "..")
				.and()
				.resideOutsideOfPackage(root + ".." + owner.getKey() + "..")
				.should()
				.dependOnClassesThat()
				.resideInAPackage(owner.getValue())
				.as("only " + owner.getKey() + " uses " + owner.getValue()))
			.toList())
		.because("the starter must start a node without the optional libraries, so no other package may load them")),

	PACKAGES_HAVE_NO_CYCLES((root) -> SlicesRuleDefinition.slices()
		.matching("(**)")
		.should()
		.beFreeOfCycles()
		.because("packages that depend on each other cannot be changed alone")),

	STATE_IS_NEVER_STATIC((root) -> fields().that()
		.areDeclaredInClassesThat()
		.resideInAPackage(root + "..")
		.and(modifier(JavaModifier.STATIC))
		.should()
		.beFinal()
		.because("several contexts in one JVM must not share state"));

	@SuppressWarnings("ImmutableEnumChecker") // a function without state
	private final Function<String, ArchRule> rule;

	AutoConfigurationRule(Function<String, ArchRule> rule) {
		this.rule = rule;
	}

	ArchRule over(String root) {
		return this.rule.apply(root);
	}

	/** Returns the package below {@code fixture} that breaks this rule on purpose. */
	String fixture() {
		return name().toLowerCase(Locale.ROOT).replace("_", "");
	}

}
