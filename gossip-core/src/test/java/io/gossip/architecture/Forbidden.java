package io.gossip.architecture;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;

/**
 * Methods that some layers must not call, and what to use instead.
 *
 * @param owner the class that declares the methods
 * @param methods the names of the methods; if empty, all methods of the class
 * @param fewestArguments the lowest number of arguments that is forbidden
 * @param instead what to use instead
 */
record Forbidden(String owner, Set<String> methods, int fewestArguments, String instead) {

	private static final String NOW = "the nowNanos of the step";

	private static final String ORDERED = "arrays, TreeMap, EnumMap or sorted keys";

	private static final String STRICT = "StrictMath";

	private static final String SCHEDULER = "the Scheduler";

	/** Calls that make a step of the engine depend on more than its arguments. */
	static final List<Forbidden> AMBIENT = List.of(calls("java.lang.System", NOW, "nanoTime", "currentTimeMillis"),
			calls("java.time.Instant", NOW, "now"), calls("java.time.Clock", NOW),
			calls("java.time.LocalDateTime", NOW, "now"), calls("java.time.ZonedDateTime", NOW, "now"),
			calls("java.lang.Math", "the injected RandomGenerator", "random"),
			calls("java.util.UUID", "the injected RandomGenerator", "randomUUID"),
			calls("java.lang.System", "NodeId, slots or sequence numbers", "identityHashCode"),
			calls("java.lang.Thread", "nextDeadline(): the driver owns threads"));

	/** Calls that return collections whose iteration order differs between JVMs. */
	static final List<Forbidden> UNORDERED = List.of(calls("java.util.Set", 2, ORDERED, "of"),
			calls("java.util.Map", 4, ORDERED, "of"), calls("java.util.Set", ORDERED, "copyOf"),
			calls("java.util.Map", ORDERED, "copyOf", "ofEntries"),
			calls("java.util.stream.Collectors", ORDERED, "toSet", "toUnmodifiableSet", "toUnmodifiableMap"));

	/** Functions whose last bit may differ between JDKs. */
	static final List<Forbidden> PLATFORM_MATH = List
		.of(calls("java.lang.Math", STRICT, "sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh", "cosh",
				"tanh", "exp", "expm1", "log", "log10", "log1p", "pow", "cbrt", "hypot"));

	/** Calls that read real time, which the simulator cannot replace. */
	static final List<Forbidden> CLOCKS = List.of(calls("java.lang.System", SCHEDULER, "nanoTime", "currentTimeMillis"),
			calls("java.time.Instant", SCHEDULER, "now"), calls("java.time.Clock", SCHEDULER),
			calls("java.time.InstantSource", SCHEDULER), calls("java.time.LocalDateTime", SCHEDULER, "now"),
			calls("java.time.OffsetDateTime", SCHEDULER, "now"), calls("java.time.ZonedDateTime", SCHEDULER, "now"));

	/** Calls that create threads, or executors that have threads. */
	static final DescribedPredicate<JavaAccess<?>> NEW_THREADS = DescribedPredicate
		.describe("a thread or an executor is created", (access) -> {
			String owner = access.getTargetOwner().getName();
			return access.getName().equals("newThread") || owner.equals("java.util.concurrent.Executors")
					|| (owner.startsWith("java.")
							&& access.getName().matches("ofVirtual|ofPlatform|startVirtualThread|mapConcurrent"))
					|| (access.getName().equals("<init>") && owner.matches("java\\.lang\\.Thread|java\\.util\\.Timer"
							+ "|(java|io\\.netty)\\..*(Thread|Executor|ExecutorGroup|EventLoop|EventLoopGroup)"));
		});

	/** Calls that use the common pool or the delay scheduler, openly or by default. */
	static final DescribedPredicate<JavaAccess<?>> COMMON_POOL = DescribedPredicate
		.describe("the common pool or its delay scheduler is used", (access) -> {
			String owner = access.getTargetOwner().getName();
			String name = access.getName();
			boolean isStage = owner.matches("java\\.util\\.concurrent\\.(CompletableFuture|CompletionStage)");
			return owner.startsWith("java.util.concurrent.ForkJoin")
					|| (owner.startsWith("java.") && name.startsWith("parallel"))
					|| (isStage && name.matches("delayedExecutor|defaultExecutor|orTimeout|completeOnTimeout"))
					|| (isStage && name.endsWith("Async") && !takesAnExecutor(access.getTarget()));
		});

	private static boolean takesAnExecutor(AccessTarget target) {
		return target instanceof CodeUnitAccessTarget call
				&& call.getRawParameterTypes().stream().anyMatch((type) -> type.isEquivalentTo(Executor.class));
	}

	private static Forbidden calls(String owner, String instead, String... methods) {
		return calls(owner, 0, instead, methods);
	}

	private static Forbidden calls(String owner, int fewestArguments, String instead, String... methods) {
		return new Forbidden(owner, Set.of(methods), fewestArguments, instead);
	}

	private boolean matches(AccessTarget target) {
		return target instanceof CodeUnitAccessTarget call && call.getOwner().getFullName().equals(this.owner)
				&& (this.methods.isEmpty() || this.methods.contains(call.getName()))
				&& (call.getRawParameterTypes().size() >= this.fewestArguments || hasArrayParameter(call));
	}

	private static boolean hasArrayParameter(CodeUnitAccessTarget call) {
		return call.getRawParameterTypes().stream().anyMatch((type) -> type.isArray());
	}

	static DescribedPredicate<JavaAccess<?>> anyOf(List<Forbidden> list) {
		return DescribedPredicate.describe(list.toString(),
				(access) -> list.stream().anyMatch((forbidden) -> forbidden.matches(access.getTarget())));
	}

	@Override
	public String toString() {
		String what = this.methods.isEmpty() ? "*" : String.join("|", this.methods.stream().sorted().toList());
		return this.owner + "." + what + " (use " + this.instead + ")";
	}

}
