package io.gossip.boot.values;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.gossip.ClusterValues;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.Sweep;
import jakarta.validation.constraints.Max;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

class TypedValuesTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final ConfigurableApplicationContext one = start();

	private final ClusterValues values = this.one.getBean(ClusterValues.class);

	private final Supplier<Checkout> checkout = bind(this.one);

	private ConfigurableApplicationContext start() {
		return this.applications.start(Typed.class, "--secret=hidden", "--checkout.flow=${secret}-flow",
				"--checkout.limit=10", "--checkout.file=default.txt");
	}

	private static Supplier<Checkout> bind(ConfigurableApplicationContext context) {
		return context.getBean(TypedValues.class).bind("checkout", Checkout.class);
	}

	private List<String> warnings(ConfigurableApplicationContext context) {
		this.applications.run(1);
		return TestNode.node(context).services().detailedWarnings();
	}

	@Test
	void clusterValuesOverrideThePropertiesUntilTheyAreRemoved() {
		Checkout defaults = this.checkout.get();
		assertThat(defaults).extracting(Checkout::flow, Checkout::limit).containsExactly("hidden-flow", 10);
		this.values.put("checkouts.limit", "1");
		assertThat(this.checkout.get()).isEqualTo(defaults);
		this.values.put("checkout.limit", "20");
		this.values.put("checkout.maxWait", "5s");
		this.values.put("checkout.countries", "de, fr");
		assertThat(this.checkout.get()).extracting(Checkout::limit, Checkout::maxWait, Checkout::countries)
			.containsExactly(20, Duration.ofSeconds(5), List.of("de", "fr"));
		assertThat(this.checkout.get().countries()).isUnmodifiable();
		this.values.all().keySet().forEach(this.values::remove);
		assertThat(this.checkout.get()).isEqualTo(defaults);
	}

	@Test
	void aRefreshedDefaultAppliesAtOnceUnlessAValueOverridesIt() {
		this.values.put("checkout.flow", "new");
		refresh(Map.of("checkout.limit", 30, "checkout.flow", "refreshed"));
		assertThat(this.checkout.get()).extracting(Checkout::flow, Checkout::limit).containsExactly("new", 30);
	}

	@Test
	void anInvalidRefreshedDefaultIsReportedUntilItIsCorrected() {
		refresh(Map.of("checkout.limit", -1));
		assertThat(this.checkout.get().limit()).isEqualTo(10);
		assertThat(warnings(this.one)).singleElement().asString().contains("refreshed properties", "must be positive");
		this.values.put("checkout.flow", "new");
		refresh(Map.of("checkout.limit", 30));
		assertThat(this.checkout.get()).extracting(Checkout::flow, Checkout::limit).containsExactly("new", 30);
		assertThat(warnings(this.one)).isEmpty();
	}

	@Test
	void theStatusThatHealthShowsQuotesNoValueInAnyWarning() {
		this.one.getBean(TypedValues.class).bind("banner", Banner.class);
		this.values.put("banner.text", "embargoed");
		this.values.put("checkout.limit", "embargoed");
		refresh(Map.of("banner.max-length", 3));
		assertThat(warnings(this.one)).hasSize(2).allMatch((warning) -> warning.contains("embargoed"));
		assertThat(TestNode.status(this.one).warnings()).hasSize(2)
			.noneMatch((warning) -> warning.contains("embargoed"));
	}

	private void refresh(Map<String, Object> properties) {
		this.one.getEnvironment().getPropertySources().addFirst(new MapPropertySource("refreshed", properties));
		this.one.publishEvent(new EnvironmentChangeEvent(properties.keySet()));
	}

	@ParameterizedTest
	@Sweep(sample = { "1O0", "1001" }, rest = { "-1", "" })
	void anInvalidValueKeepsTheLastGoodOneAndBlocksNeitherOtherKeysNorAStart(String invalid) {
		this.values.put("checkout.limit", "20");
		this.applications.run(1);
		this.values.put("checkout.limit", invalid);
		this.values.put("checkout.flow", "new");
		assertThat(this.checkout.get()).extracting(Checkout::flow, Checkout::limit).containsExactly("new", 20);
		assertThat(warnings(this.one)).singleElement()
			.asString()
			.contains("checkout.limit='" + invalid + "' from node-0");

		ConfigurableApplicationContext two = start();
		assertThat(bind(two).get()).extracting(Checkout::flow, Checkout::limit).containsExactly("new", 10);
		assertThat(warnings(two)).hasSize(1);
		this.values.put("checkout.limit", "100");
		assertThat(warnings(two)).isEmpty();
		assertThat(bind(two).get().limit()).isEqualTo(100);
	}

	@Test
	void anEmptyValueDoesNotBecomeNull() {
		this.values.put("checkout.max-wait", "5s");
		this.applications.run(1);
		this.values.put("checkout.max-wait", "");
		assertThat(this.checkout.get().maxWait()).hasSeconds(5);
		assertThat(warnings(this.one)).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "one", "11" })
	void valuesThatAreOnlyValidTogetherApplyTogetherDespiteAnInvalidOne(String step) {
		Supplier<Range> range = this.one.getBean(TypedValues.class).bind("range", Range.class);
		this.values.put("range.step", step);
		this.values.put("range.from", "5");
		assertThat(range.get()).isEqualTo(new Range(null, null, 0));
		this.values.put("range.to", "9");
		assertThat(range.get()).isEqualTo(new Range(5, 9, 0));
	}

	@ParameterizedTest
	@ValueSource(strings = { "${secret}", "#{1 + 1}", "${missing}" })
	void aValueIsNeverEvaluated(String text) {
		this.values.put("checkout.flow", text);
		this.values.put("checkout.countries", text);
		assertThat(this.checkout.get().flow()).isEqualTo(text);
		assertThat(this.checkout.get().countries()).containsExactly(text);
	}

	@Test
	void aValueCannotNameAFile() {
		this.values.put("checkout.file", "other.txt");
		assertThat(this.checkout.get().file()).hasName("default.txt");
		assertThat(warnings(this.one)).singleElement().asString().contains("cannot set a java.io.File");
	}

	@ParameterizedTest
	@ValueSource(strings = { "checkout.limit.max", "CHECKOUT_LIMIT", "checkout.max.wait", "checkout.flow[0]" })
	void aValueThatIsMeantForAComponentButHasNoEffectIsNamed(String key) {
		this.values.put(key, "5");
		assertThat(warnings(this.one)).singleElement().asString().contains(key + "='5'");
		this.values.remove(key);
		assertThat(warnings(this.one)).isEmpty();
	}

	@Test
	void ofTwoSpellingsOfOneComponentTheIgnoredOneIsNamed() {
		this.values.put("checkout.max-wait", "5s");
		this.values.put("checkout.maxWait", "6s");
		assertThat(this.checkout.get().maxWait()).hasSeconds(5);
		assertThat(warnings(this.one)).singleElement().asString().contains("checkout.maxWait='6s'");
	}

	@Test
	void effectiveValuesAndOtherKeysBelowThePrefixCauseNoWarning() {
		Supplier<Tenants> tenants = this.one.getBean(TypedValues.class).bind("tenants", Tenants.class);
		Map.of("checkout.banner", "x", "checkout.limits.x", "1", "checkout.countries[0]", "de", "tenants.limits.a.b",
				"1", "tenants.limits[C/D]", "2", "tenants.range.step", "3", "tenants.ranges[0].step", "4",
				"tenants.range-note", "x")
			.forEach(this.values::put);
		assertThat(tenants.get()).isEqualTo(
				new Tenants(Map.of("a.b", 1, "C/D", 2), new Range(null, null, 3), List.of(new Range(null, null, 4))));
		assertThat(warnings(this.one)).isEmpty();
	}

	@Test
	void aChangeIsBoundOnceAndNotByItsReadersHoweverManyEntriesAreInvalid() {
		Supplier<Tenants> tenants = this.one.getBean(TypedValues.class).bind("tenants", Tenants.class);
		ClusterValues other = start().getBean(ClusterValues.class);
		IntStream.range(0, 30).forEach((i) -> other.put("tenants.limits.t" + i, "many"));
		other.put("tenants.limits.good", "1");
		assertThat(warnings(this.one)).singleElement().asString().contains("and 25 more");
		assertThat(tenants.get().limits()).containsExactly(entry("good", 1));
		this.values.putAsync("tenants.limits.good", "2");
		this.applications.world()
			.runUntil((now) -> this.values.get("tenants.limits.good").orElseThrow().equals("2"), Duration.ofSeconds(1));
		int created = Tenants.CREATED.get();
		assertThat(tenants.get().limits()).containsKey("good");
		assertThat(Tenants.CREATED).hasValue(created);
		this.applications.run(1);
		assertThat(tenants.get().limits()).containsExactly(entry("good", 2));
	}

	@Test
	void theFirstBindingDoesNotTryTheEntriesOneByOne() {
		IntStream.range(0, 60).forEach((i) -> this.values.put("quotas.limits.t" + i, (i < 20) ? "11" : "1"));
		Quotas.CREATED.set(0);
		assertThat(this.one.getBean(TypedValues.class).bind("quotas", Quotas.class).get().limits()).hasSize(40);
		assertThat(Quotas.CREATED).hasValueLessThan(5);
		assertThat(warnings(this.one)).singleElement()
			.asString()
			.contains("t0='11' from node-0 (limits[t0] ", "and 15 more");
	}

	@Test
	void entriesOfSeveralKeysApplyDespiteSeveralInvalidOnes() {
		Map.of("a.from", "1", "a.to", "2", "b.from", "1", "c.to", "2")
			.forEach((key, value) -> this.values.put("quotas.ranges." + key, value));
		assertThat(this.one.getBean(TypedValues.class).bind("quotas", Quotas.class).get().ranges())
			.containsExactly(entry("a", new Range(1, 2, 0)));
	}

	@Test
	void eachTenantOfAMapGetsExactlyItsOwnValue() {
		ConfigurableApplicationContext context = this.applications.start(Typed.class, "--tenants.limits.org42=1",
				"--tenants.limits.mller=1");
		Supplier<Tenants> tenants = context.getBean(TypedValues.class).bind("tenants", Tenants.class);
		Map<String, Integer> limits = new HashMap<>();
		for (String tenant : List.of("org:42", "org-42", "org_42", "Org42", "org 42", "müller", "-100", "a@b.org",
				"/api/orders", "$1", "東京")) {
			limits.put(tenant, limits.size() + 2);
			context.getBean(ClusterValues.class).put("tenants.limits." + tenant, limits.get(tenant).toString());
		}
		limits.putAll(Map.of("org42", 1, "mller", 1));
		assertThat(tenants.get().limits()).isEqualTo(limits);
		assertThat(warnings(context)).isEmpty();
	}

	@Test
	void anEntryOfAMapOfRecordsKeepsTheDefaultsOfItsOtherComponents() {
		ConfigurableApplicationContext context = this.applications.start(Typed.class, "--quotas.ranges.org-42.step=3",
				"--quotas.ranges[org:42].step=4", "--quotas.ranges.org7.step=5");
		Supplier<Quotas> quotas = context.getBean(TypedValues.class).bind("quotas", Quotas.class);
		Map.of("org-42.from", "1", "org-42.to", "2", "org:42.from", "6", "org:42.to", "7", "org-7.step", "8")
			.forEach((key, value) -> context.getBean(ClusterValues.class).put("quotas.ranges." + key, value));
		assertThat(quotas.get().ranges()).isEqualTo(Map.of("org-42", new Range(1, 2, 3), "org:42", new Range(6, 7, 4),
				"org7", new Range(null, null, 5), "org-7", new Range(null, null, 8)));
	}

	@Test
	void valuesThatAConstructorRejectsAreFoundByBisection() {
		IntStream.range(100, 260).forEach((i) -> this.values.put("budgets.limits.t" + i, (i % 100 == 30) ? "-1" : "1"));
		Budgets.CREATED.set(0);
		assertThat(this.one.getBean(TypedValues.class).bind("budgets", Budgets.class).get().limits()).hasSize(158)
			.doesNotContainKeys("t130", "t230");
		assertThat(Budgets.CREATED).hasValueLessThan(50);
	}

	@Test
	void keysThatAreValidOnlyTogetherSurviveTheBisection() {
		IntStream.range(0, 20).forEach((i) -> this.values.put("budgets.limits.t" + i, (i == 7) ? "-1" : "1"));
		this.values.put("budgets.from", "1");
		this.values.put("budgets.to", "2");
		Budgets budgets = this.one.getBean(TypedValues.class).bind("budgets", Budgets.class).get();
		assertThat(budgets).extracting(Budgets::from, Budgets::to).containsExactly(1, 2);
		assertThat(budgets.limits()).hasSize(19);
	}

	@Test
	void aListenerFindsTheChangeInTheRecord() {
		List<Integer> limits = new ArrayList<>();
		this.values.subscribe((change) -> limits.add(this.checkout.get().limit()));
		start().getBean(ClusterValues.class).put("checkout.limit", "20");
		this.applications.run(1);
		assertThat(limits).containsExactly(20);
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipValuesAutoConfiguration.class)
	static class Typed {

	}

	record Checkout(String flow, @Max(1000) int limit, Duration maxWait, List<String> countries, File file) {

		Checkout {
			Assert.isTrue(limit > 0, "the limit must be positive");
		}

	}

	record Banner(String text, Integer maxLength) {

		Banner {
			Assert.isTrue(text == null || maxLength == null || text.length() <= maxLength, text + " is too long");
		}

	}

	record Range(Integer from, Integer to, @Max(10) int step) {

		Range {
			Assert.isTrue((from == null) == (to == null), "a range needs both ends");
		}

	}

	record Tenants(Map<String, Integer> limits, Range range, List<Range> ranges) {

		static final AtomicInteger CREATED = new AtomicInteger();

		Tenants {
			CREATED.incrementAndGet();
		}

	}

	record Budgets(Integer from, Map<String, Integer> limits, Integer to) {

		static final AtomicInteger CREATED = new AtomicInteger();

		Budgets {
			CREATED.incrementAndGet();
			Assert.isTrue((from == null) == (to == null), "a range needs both ends");
			Assert.isTrue(limits == null || !limits.containsValue(-1), "a limit must not be negative");
		}

	}

	record Quotas(Map<String, @Max(10) Integer> limits, Map<String, Range> ranges) {

		static final AtomicInteger CREATED = new AtomicInteger();

		Quotas {
			CREATED.incrementAndGet();
		}

	}

}
