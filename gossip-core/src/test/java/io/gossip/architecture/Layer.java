package io.gossip.architecture;

import java.util.ArrayList;
import java.util.List;

import com.tngtech.archunit.lang.ArchRule;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

/**
 * A layer of gossip-core: one package and its allowed dependencies. A package may use
 * itself, the listed layers below it, the JDK and the listed libraries.
 */
record Layer(String name, List<String> uses, List<String> libraries) {

	/** What every layer of the protocol may use. */
	private static final String[] BASE = { "", "config", "internal.counters", "diagnostics", "internal.protocol",
			"internal.protocol.wire", "internal.protocol.membership", "internal.protocol.peer",
			"internal.protocol.rumor" };

	private static final String[] ABOVE_THE_ENGINE = { "", "config", "internal.counters", "diagnostics",
			"internal.protocol..", "internal.support", "internal.text" };

	private static final String[] WITHOUT_THE_ENGINE = { "", "config", "internal.counters", "diagnostics",
			"internal.support", "internal.events", "internal.text" };

	private static final String JSON = "com.fasterxml.jackson.annotation..";

	private static final String LOGGING = "org.slf4j..";

	/** The layers. Each uses those that it names, never one above it. */
	static final List<Layer> ALL = List.of(layer("internal.crypto").with("javax.crypto.."), layer("internal.text"),
			layer("").uses("internal.text").with(JSON),
			layer("config").uses("", "internal.crypto", "internal.text").with("javax.net.ssl.."),
			layer("diagnostics").uses("").with(JSON), layer("internal.counters").uses("", "diagnostics"),
			layer("spi").uses("", "internal.text").with("io.netty.channel"),
			layer("internal.protocol").uses("", "config", "internal.counters", "diagnostics"),
			layer("internal.protocol.wire")
				.uses("", "internal.text", "config", "internal.counters", "diagnostics", "internal.protocol")
				.with(JSON),
			layer("internal.protocol.membership")
				.uses("", "config", "internal.counters", "diagnostics", "internal.protocol", "internal.protocol.wire")
				.and("internal.text")
				.with(JSON),
			layer("internal.protocol.peer").uses("", "config", "internal.counters", "diagnostics", "internal.protocol",
					"internal.protocol.wire", "internal.protocol.membership"),
			layer("internal.protocol.rumor").uses("", "config", "internal.counters", "diagnostics", "internal.protocol",
					"internal.protocol.wire", "internal.protocol.membership"),
			layer("internal.protocol.send").uses(BASE),
			layer("internal.protocol.probe").uses(BASE).and("internal.protocol.send"),
			layer("internal.protocol.antientropy").uses(BASE).and("internal.protocol.send"),
			layer("internal.protocol.broadcast").uses(BASE).and("internal.protocol.send"),
			layer("internal.protocol.values").uses(BASE).and("internal.protocol.send", "internal.text"),
			layer("internal.protocol.gauges").uses(BASE).and("internal.protocol.send", "internal.text"),
			layer("internal.protocol.suspicion").uses(BASE).and("internal.protocol.send", "internal.protocol.probe"),
			layer("internal.protocol.claim").uses(BASE)
				.and("internal.crypto", "internal.protocol.send", "internal.protocol.probe",
						"internal.protocol.antientropy", "internal.protocol.suspicion"),
			layer("internal.protocol.zone").uses(BASE)
				.and("internal.protocol.send", "internal.protocol.probe", "internal.protocol.antientropy",
						"internal.protocol.suspicion", "internal.protocol.claim"),
			layer("internal.protocol.join").uses(BASE)
				.and("internal.protocol.send", "internal.protocol.probe", "internal.protocol.antientropy",
						"internal.protocol.suspicion", "internal.protocol.claim"),
			layer("internal.protocol.engine").uses("", "config", "internal.counters", "diagnostics",
					"internal.protocol.."),
			layer("internal.support").uses("", "internal.text").with(LOGGING),
			layer("internal.events").uses(ABOVE_THE_ENGINE).with(LOGGING),
			layer("internal.seeds").uses("", "config", "internal.support").with(LOGGING, "javax.naming.."),
			layer("internal.security").uses(ABOVE_THE_ENGINE).and("internal.crypto").with("javax.net.ssl.."),
			layer("internal.state").uses(WITHOUT_THE_ENGINE).and("internal.protocol.values").with(LOGGING),
			layer("internal.feature.topics").uses(ABOVE_THE_ENGINE).and("internal.events", "spi").with(LOGGING),
			layer("internal.feature.values").uses(ABOVE_THE_ENGINE)
				.and("internal.crypto", "internal.events", "internal.state", "spi")
				.with(LOGGING),
			layer("internal.feature.gauges").uses(WITHOUT_THE_ENGINE).and("internal.protocol.gauges"),
			layer("internal.feature.jobs").uses(WITHOUT_THE_ENGINE).and("spi").with(LOGGING),
			layer("internal.feature.ownership").uses(WITHOUT_THE_ENGINE).and("internal.feature.jobs").with(LOGGING),
			layer("internal.feature.comparison").uses(ABOVE_THE_ENGINE)
				.and("internal.events", "internal.feature.topics"),
			layer("internal.monitor").uses(WITHOUT_THE_ENGINE)
				.and("internal.protocol", "internal.protocol.wire", "internal.protocol.send", "internal.crypto",
						"internal.seeds", "internal.security")
				.with(LOGGING),
			layer("internal.runtime").uses(ABOVE_THE_ENGINE)
				.and("internal.crypto", "internal.events", "internal.seeds", "internal.security", "spi",
						"internal.feature..", "internal.state", "internal.monitor"),
			layer("internal.transport").uses(ABOVE_THE_ENGINE)
				.and("internal.crypto", "internal.seeds", "internal.security", "internal.monitor", "internal.runtime")
				.with("io.netty..", LOGGING, "javax.net.ssl..", "jdk.jfr"),
			layer("node").uses("", "config", "internal.counters", "diagnostics", "spi", "internal..")
				.with("io.netty.channel", "reactor.blockhound.."),
			layer("revocation").uses("", "config", "node", "spi", "internal.support", "internal.text")
				.with(LOGGING, JSON),
			layer("micrometer").uses("", "config", "internal.counters", "diagnostics", "node", "spi", "internal.text")
				.with("io.micrometer.."),
			layer("simulator.internal.network").uses(ABOVE_THE_ENGINE).and("internal.crypto", "internal.security"),
			layer("simulator.internal.statistics").uses(ABOVE_THE_ENGINE).and("simulator.internal.network"),
			layer("simulator.internal.world").uses(ABOVE_THE_ENGINE)
				.and("internal.seeds", "internal.runtime", "internal.feature.values", "node",
						"simulator.internal.network", "simulator.internal.statistics"),
			layer("simulator.internal.invariant").uses(ABOVE_THE_ENGINE)
				.and("simulator.internal.network", "simulator.internal.statistics", "simulator.internal.world"),
			layer("simulator.internal").uses(ABOVE_THE_ENGINE).and("simulator.internal.."),
			layer("simulator").uses("", "config", "node", "simulator.internal.."),
			layer("simulator.cli.report").uses("simulator.internal.statistics"),
			layer("simulator.cli.picture").uses("simulator.internal.statistics", "simulator.cli.report"),
			layer("simulator.cli.scenario").uses(ABOVE_THE_ENGINE)
				.and("simulator.internal..", "simulator.cli.report", "simulator.cli.picture"),
			layer("simulator.cli").uses(ABOVE_THE_ENGINE)
				.and("simulator.internal..", "simulator.cli..")
				.with("picocli"));

	private static Layer layer(String name) {
		return new Layer(name, List.of(), List.of());
	}

	private Layer uses(String... layers) {
		return new Layer(this.name, List.of(layers), this.libraries);
	}

	private Layer and(String... layers) {
		List<String> all = new ArrayList<>(this.uses);
		all.addAll(List.of(layers));
		return new Layer(this.name, all, this.libraries);
	}

	private Layer with(String... packages) {
		return new Layer(this.name, this.uses, List.of(packages));
	}

	/** Returns the package pattern of a layer below a root package. */
	static String at(String root, String layer) {
		return layer.isEmpty() ? root : root + "." + layer;
	}

	ArchRule rule(String root) {
		List<String> allowed = new ArrayList<>(List.of("java..", "org.jspecify.."));
		allowed.addAll(this.libraries);
		allowed.add(at(root, this.name));
		this.uses.forEach((layer) -> allowed.add(at(root, layer)));
		return classes().that()
			.resideInAPackage(at(root, this.name))
			.should()
			.onlyDependOnClassesThat()
			.resideInAnyPackage(allowed.toArray(String[]::new))
			.allowEmptyShould(true);
	}

}
