package io.gossip.architecture;

import java.util.Locale;
import java.util.function.Function;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasModifiers.Predicates.modifier;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

/**
 * The architecture rules of gossip-core. A rule takes the root package as a parameter, so
 * that it can check both the code and the violations planted under {@code fixture}.
 */
enum ArchitectureRule {

	PACKAGES_HAVE_NO_CYCLES((root) -> SlicesRuleDefinition.slices()
		.matching("(**)")
		.should()
		.beFreeOfCycles()
		.because("packages that depend on each other cannot be understood or changed separately")),

	EVERY_CLASS_IS_IN_A_LAYER((root) -> classes().that()
		.resideInAPackage(root + "..")
		.should()
		.resideInAnyPackage(Layer.ALL.stream().map((layer) -> Layer.at(root, layer.name())).toArray(String[]::new))
		.because("a package without a Layer has no dependency rules: add it to Layer.ALL")),

	LAYERS_USE_ONLY_WHAT_IS_BELOW_THEM(
			(root) -> CompositeArchRule.of(Layer.ALL.stream().map((layer) -> layer.rule(root)).toList())
				.because("dependencies go one way, the engine connects siblings, and only the transport knows Netty")),

	ONLY_WHAT_ASSEMBLES_A_NODE_USES_THE_FEATURES((root) -> noClasses().that()
		.resideOutsideOfPackages(root + ".internal.feature..", root + ".internal.runtime", root + ".node",
				root + ".simulator.internal.world")
		.should()
		.dependOnClassesThat()
		.resideInAPackage(root + ".internal.feature..")
		.because("a feature has one home, and the runtime connects it to the rest")),

	FEATURES_ARE_INDEPENDENT((root) -> SlicesRuleDefinition.slices()
		.matching(root + ".internal.feature.(*)..")
		.should()
		.notDependOnEachOther()
		.ignoreDependency(resideInAPackage("..feature.ownership"), resideInAPackage("..feature.jobs"))
		.ignoreDependency(resideInAPackage("..feature.comparison"), resideInAPackage("..feature.topics"))
		.because("only ownership hosts the jobs, and only the comparison sends on a topic")),

	PROTOCOL_KNOWS_NO_WORLD((root) -> noClasses().that()
		.resideInAPackage(root + ".internal.protocol..")
		.should()
		.dependOnClassesThat()
		.resideInAnyPackage("java.util.concurrent..", "java.net..", "java.nio.channels..", "java.util.logging..",
				"io.netty..", "io.micrometer..", "org.slf4j..")
		.orShould()
		.dependOnClassesThat()
		.belongToAnyOf(System.Logger.class, Thread.class, Runtime.class)
		.because("the protocol does no I/O: use Effects for sockets, nextDeadline for timers, and a Finding "
				+ "for metrics and logs")),

	PROTOCOL_STEPS_DEPEND_ON_ARGUMENTS_ALONE((root) -> noClasses().that()
		.resideInAPackage(root + ".internal.protocol..")
		.should()
		.accessTargetWhere(Forbidden.anyOf(Forbidden.AMBIENT))
		.because("time, randomness and identities must be passed as arguments")),

	HASH_ORDER_DECIDES_NOTHING((root) -> noClasses().that()
		.resideInAnyPackage(root + ".internal.protocol..", root + ".simulator..")
		.should()
		.dependOnClassesThat()
		.belongToAnyOf(java.util.HashMap.class, java.util.HashSet.class, java.util.LinkedHashMap.class,
				java.util.LinkedHashSet.class, java.util.IdentityHashMap.class, java.util.WeakHashMap.class,
				java.util.Hashtable.class, java.util.concurrent.ConcurrentHashMap.class)
		.orShould()
		.accessTargetWhere(Forbidden.anyOf(Forbidden.UNORDERED))
		.because("the same seed must give the same trace in every JVM: use arrays, TreeMap, EnumMap or sorted "
				+ "keys")),

	MATH_IS_THE_SAME_ON_EVERY_JDK((root) -> noClasses().that()
		.resideInAnyPackage(root + ".internal.protocol..", root + ".simulator..")
		.should()
		.accessTargetWhere(Forbidden.anyOf(Forbidden.PLATFORM_MATH))
		.because("the same seed must give the same trace on every JDK: use StrictMath")),

	NOTHING_USES_THE_COMMON_POOL((root) -> noClasses().that()
		.resideInAPackage(root + "..")
		.should()
		.accessTargetWhere(Forbidden.COMMON_POOL)
		.because("the application can block that pool, and it keeps class loaders alive: use the Scheduler")),

	ONLY_THE_TRANSPORT_HAS_THREADS_AND_CLOCKS((root) -> noClasses().that()
		.resideInAPackage(root + "..")
		.and()
		.resideOutsideOfPackage(root + ".internal.transport")
		.and()
		// The command line runs seeds in parallel, and reports how long they take.
		.haveNameNotMatching(root + "\\.simulator\\.cli\\.(Simulate|SeedRange)")
		.should()
		.accessTargetWhere(Forbidden.NEW_THREADS.or(Forbidden.anyOf(Forbidden.CLOCKS)))
		.because("everything else must also run in the virtual time of the simulator: use the Scheduler")),

	THE_API_EXPOSES_NO_INTERNAL_TYPE((root) -> classes().that()
		.resideInAPackage(root + "..")
		.and()
		.resideOutsideOfPackages("..internal..", root + ".simulator.cli..")
		.should(new ExposeNoInternalType(root))
		.because("internal types may change in any release")),

	STATE_IS_NEVER_STATIC((root) -> fields().that()
		.areDeclaredInClassesThat()
		.resideInAPackage(root + "..")
		.and(modifier(JavaModifier.STATIC))
		.should()
		.beFinal()
		.because("several nodes live in one JVM and must not see each other"));

	@SuppressWarnings("ImmutableEnumChecker") // the function has no state
	private final Function<String, ArchRule> rule;

	ArchitectureRule(Function<String, ArchRule> rule) {
		this.rule = rule;
	}

	ArchRule over(String root) {
		return this.rule.apply(root);
	}

	/**
	 * Returns the name of the package below {@code fixture} that breaks this rule on
	 * purpose.
	 */
	String fixture() {
		return name().toLowerCase(Locale.ROOT).replace("_", "");
	}

}
