package io.gossip.architecture;

import java.util.ArrayList;
import java.util.List;

import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

/**
 * A floor of gossip-core: one package and its allowed dependencies. A package may use
 * itself, the listed floors below it, the JDK and the listed libraries.
 */
record Floor(String name, List<String> uses, List<String> libraries) {

	/** What every floor of the protocol may use. */
	private static final String[] BASE = { "", "config", "diagnostics", "internal.protocol", "internal.protocol.wire",
			"internal.protocol.membership", "internal.protocol.peer", "internal.protocol.rumor" };

	/** The floors. Each uses those that it names, never one above it. */
	static final List<Floor> ALL = List.of(floor("internal.crypto").with("javax.crypto.."),
			floor("").with("com.fasterxml.jackson.annotation.."),
			floor("config").uses("", "internal.crypto").with("javax.net.ssl.."), floor("diagnostics").uses(""),
			floor("revocation").uses("", "config").with("org.slf4j.."), floor("cache").uses("", "internal.topics"),
			floor("internal.protocol").uses("", "config", "diagnostics"),
			floor("internal.protocol.wire").uses("", "config", "diagnostics", "internal.protocol"),
			floor("internal.protocol.membership").uses("", "config", "diagnostics", "internal.protocol",
					"internal.protocol.wire"),
			floor("internal.protocol.peer").uses("", "config", "diagnostics", "internal.protocol",
					"internal.protocol.wire", "internal.protocol.membership"),
			floor("internal.protocol.rumor").uses("", "config", "diagnostics", "internal.protocol",
					"internal.protocol.wire", "internal.protocol.membership"),
			floor("internal.protocol.send").uses(BASE),
			floor("internal.protocol.probe").uses(BASE).and("internal.protocol.send"),
			floor("internal.protocol.antientropy").uses(BASE).and("internal.protocol.send"),
			floor("internal.protocol.broadcast").uses(BASE).and("internal.protocol.send"),
			floor("internal.protocol.values").uses(BASE).and("internal.protocol.send"),
			floor("internal.protocol.gauges").uses(BASE).and("internal.protocol.send"),
			floor("internal.protocol.suspicion").uses(BASE).and("internal.protocol.send", "internal.protocol.probe"),
			floor("internal.protocol.sentinel").uses(BASE)
				.and("internal.protocol.send", "internal.protocol.suspicion", "internal.protocol.broadcast"),
			floor("internal.protocol.claim").uses(BASE)
				.and("internal.protocol.send", "internal.protocol.probe", "internal.protocol.antientropy",
						"internal.protocol.suspicion"),
			floor("internal.protocol.zone").uses(BASE)
				.and("internal.protocol.send", "internal.protocol.probe", "internal.protocol.antientropy",
						"internal.protocol.suspicion", "internal.protocol.claim"),
			floor("internal.protocol.join").uses(BASE)
				.and("internal.protocol.send", "internal.protocol.probe", "internal.protocol.antientropy",
						"internal.protocol.suspicion", "internal.protocol.claim"),
			floor("internal.protocol.engine").uses("", "config", "diagnostics", "internal.protocol.."),
			floor("internal.support").uses("").with("io.netty.."),
			floor("internal.ownership").uses("").with("org.slf4j.."),
			floor("internal.topics").uses("").with("org.slf4j.."),
			floor("internal.events").uses("").with("org.slf4j.."),
			floor("internal.seeds").uses("", "config", "internal.support").with("org.slf4j..", "javax.naming.."),
			floor("internal.security").uses("", "config", "diagnostics", "internal.crypto", "internal.protocol..")
				.with("javax.net.ssl.."),
			floor("internal.transport").uses("", "config", "diagnostics", "internal..")
				.with("io.netty..", "org.slf4j..", "javax.net.ssl.."),
			floor("internal.runtime").uses("", "config", "diagnostics", "internal..").with("io.netty..", "org.slf4j.."),
			floor("micrometer..").uses("", "diagnostics", "internal.runtime").with("io.micrometer.."),
			floor("simulator..").uses("", "config", "diagnostics", "internal.crypto", "internal.ownership",
					"internal.protocol.."));

	private static Floor floor(String name) {
		return new Floor(name, List.of(), List.of());
	}

	private Floor uses(String... floors) {
		return new Floor(this.name, List.of(floors), this.libraries);
	}

	private Floor and(String... floors) {
		List<String> all = new ArrayList<>(this.uses);
		all.addAll(List.of(floors));
		return new Floor(this.name, all, this.libraries);
	}

	private Floor with(String... packages) {
		return new Floor(this.name, this.uses, List.of(packages));
	}

	/** Returns the package pattern of a layer below a root package. */
	static String at(String root, String floor) {
		return floor.isEmpty() ? root : root + "." + floor;
	}

	ArchRule rule(String root) {
		List<String> allowed = new ArrayList<>(List.of("java..", "org.jspecify.."));
		allowed.addAll(this.libraries);
		allowed.add(at(root, this.name));
		this.uses.forEach((floor) -> allowed.add(at(root, floor)));
		return classes().that()
			.resideInAPackage(at(root, this.name))
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage(allowed.toArray(String[]::new))
			.allowEmptyShould(true);
	}

}
