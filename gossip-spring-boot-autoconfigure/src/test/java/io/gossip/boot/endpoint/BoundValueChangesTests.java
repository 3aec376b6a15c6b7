package io.gossip.boot.endpoint;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import io.gossip.ClusterValues;
import io.gossip.boot.TypedValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.values.ClusterTypedValues;
import io.gossip.boot.values.GossipValuesAutoConfiguration;
import io.gossip.internal.protocol.values.Values;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.converter.Converter;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

/** The endpoint answers with 204 only if a change does what the operator expects. */
class BoundValueChangesTests {

	private static final String[] SHOP = { "--shop.blocked=aa,bb,cc", "--shop.steps[0].count=1",
			"--shop.steps[1].count=2", "--shop.tenants.acme.tags=a,b", "--shop.tenants[acme.com].count=3",
			"--shop.tiers.silver.count=4", "--shop.extras.d=1", "--shop.extras.e.f=2" };

	/** Each is the listed name of a setting, followed by its other spellings. */
	private static final List<String> KEYS = List.of("limit LIMIT", "limt", "blocked", "blocked[0]", "blocked[3]",
			"codes[0]", "free", "free[0] FREE[0]", "free[1]", "steps[0].count", "steps[2].count",
			"later[0].count later[0].COUNT", "later[1].count", "later[0].cuont", "later[0].tags[0]",
			"first.count First.Count", "first.tags", "tenants.acme.count", "tenants.Acme.count", "tenants.acme.tags[0]",
			"tenants[acme.com].count", "enabled.gold-plus enabled.GOLD_PLUS enabled[GOLD_PLUS]",
			"enabled.silver enabled.SILVER", "tiers.gold-plus.count tiers.GOLD_PLUS.count",
			"tiers.gold-plus.tags tiers.goldplus.tags tiers.GOLD_PLUS.tags", "tiers.silver.tags tiers.SILVER.tags",
			"ports.7 ports.07", "ports.8", "min MIN", "max MAX", "extras.x extras[x]", "extras.x.y", "extras.x.y.z",
			"extras.x.w", "extras.d", "extras.d.y", "extras.e", "extras.e.f", "extras.e.g");

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final Service service = new Service();

	private final ClusterValues values = this.service.context.getBean(ClusterValues.class);

	private final Supplier<Billing> billing = this.service.bind("billing", Billing.class);

	@ParameterizedTest
	@Sweep(sample = { "billing.charging", "billing.regions.eu.count" },
			rest = { "billing.charging-disabled", "BILLING.CHARGING", "billing.retry.count", "billing.limit.max" })
	void aNewKeyThatTheRecordLacksIsRefusedUnlessItIsForcedAndIsThenFree(String key) {
		assertThat(this.service.set(key, "1")).startsWith("400")
			.contains(key, "billing.charging-enabled, ", "billing.retry.max-attempts", "\"force\": true");
		assertThat(this.values.all()).isEmpty();
		assertThat(this.service.force(key, "1")).isEqualTo("204");
		assertThat(this.service.set(key, "2")).isEqualTo("204");
	}

	@ParameterizedTest
	@Sweep(sample = { "BILLING.LIMIT", "billing.tenants.acme.co.uk", "billing.steps[0].max-attempts",
			"billing-eu.flow" },
			rest = { "billing.limit", "billing.retry.max_attempts", "billing.tenants.acme", "billing.tenants.org:42",
					"billing.regions.eu.maxAttempts", "billing.codes", "billing.codes[0]", "billing.groups.a",
					"billing.groups.a[0]", "billing.extras.a.b", "banner" })
	void theRecordsKeysItsEntriesAndKeysOutsideItsPrefixAreFree(String key) {
		assertThat(this.service.set(key, "1")).isEqualTo("204");
		assertThat(this.values.all()).containsExactly(entry(key, "1"));
	}

	@Test
	void aKeyThatWouldDropTheOtherDefaultsOfAConstructorIsRefused() {
		Supplier<Coded> coded = this.service.bind("coded", Coded.class);
		assertThat(this.service.set("coded.window.to", "4")).startsWith("400").contains("'coded.window.from'");
		assertThat(this.service.set("coded.window.from", "0")).startsWith("400").contains("'coded.window.to'");
		assertThat(this.service.set("coded.slow.delay", "5")).startsWith("400").contains("'coded.slow.max-delay'");
		assertThat(this.service.set("coded.blocked.aa", "false")).startsWith("400").contains("'coded.blocked.bb'");
		assertThat(this.service.set("coded.limit", "5")).as("beside a default that differs each time").isEqualTo("204");
		assertThat(this.service.set("coded.backoff.delay", "5")).as("beside a derived and a random default")
			.isEqualTo("204");
		assertThat(this.service.force("coded.window.to", "9")).isEqualTo("204");
		assertThat(this.service.set("coded.window.from", "4")).isEqualTo("204");
		assertThat(coded.get().window()).isEqualTo(new Coded.Window(4, 9));
	}

	@Test
	void aPrefixWithADashHasSpellingsToo() {
		Supplier<Invoices> invoices = this.service.bind("new-invoices", Invoices.class);
		assertThat(this.service.set("new-invoices.due-days", "5")).isEqualTo("204");
		assertThat(this.service.set("NEW_INVOICES.DUE_DAYS", "25")).isEqualTo("204");
		assertThat(invoices.get().dueDays()).isEqualTo(25);
		assertThat(this.service.set("newInvoices.grace", "1")).startsWith("400");
	}

	@Test
	void aKeyNeedsOnlyOneOfTheRecordsWhosePrefixesContainIt() {
		this.service.bind("billing", Invoices.class);
		this.service.bind("billing.eu", Invoices.class);
		for (String key : List.of("billing.limit", "billing.due-days", "billing.eu.due-days")) {
			assertThat(this.service.set(key, "1")).isEqualTo("204");
		}
		assertThat(this.service.set("billing.eu.grace", "1")).startsWith("400").contains("billing.eu.due-days");
	}

	@Test
	void twoServicesThatBindOnePrefixEachTakeTheirOwnKeysAndThoseThatExist() {
		Service other = new Service();
		Supplier<Invoices> invoices = other.bind("billing", Invoices.class);
		this.applications.run(5);
		assertThat(this.service.set("billing.due-days", "7")).startsWith("400");
		assertThat(this.service.set("billing.limit", "5")).isEqualTo("204");
		assertThat(other.set("billing.due-days", "14")).isEqualTo("204");
		this.applications.run(2);
		assertThat(this.service.set("billing.due-days", "30")).isEqualTo("204");
		this.applications.run(2);
		assertThat(this.billing.get().limit()).isEqualTo(5);
		assertThat(invoices.get().dueDays()).isEqualTo(30);
	}

	@ParameterizedTest
	@CsvSource({ "billing.chargingEnabled, billing.charging-enabled",
			"BILLING.CHARGING_ENABLED, billing.chargingenabled" })
	void theLatestSpellingAppliesAndTheDefaultNeverDoesInBetween(String first, String second) {
		this.service.set(first, "false");
		List<Boolean> seen = watch(() -> this.billing.get().chargingEnabled());
		assertThat(this.service.set(second, "false")).isEqualTo("204");
		assertThat(this.service.set(first, "false")).isEqualTo("204");
		assertThat(seen).containsOnly(false);
		assertThat(this.service.set(second, "true")).isEqualTo("204");
		assertThat(this.billing.get().chargingEnabled()).isTrue();
		assertThat(this.service.force(first, "false")).isEqualTo("204");
		assertThat(this.billing.get().chargingEnabled()).isFalse();
		assertThat(this.values.all()).containsExactly(entry(first, "false"));
	}

	@ParameterizedTest
	@Sweep(sample = { "billing.retry.max-attempts, billing.retry.maxAttempts",
			"billing.steps[0].max-attempts, billing.steps[0].max_attempts" },
			rest = { "billing.tenants.a.b, billing.Tenants.a.b",
					"billing.regions.eu.max-attempts, billing.regions.eu.maxAttempts",
					"billing.codes[0], billing.CODES[0]" })
	void aNestedKeyHasSpellingsToo(String first, String second) {
		this.service.set(first, "1");
		assertThat(this.service.set(second, "2")).isEqualTo("204");
		assertThat(this.values.all()).containsExactly(entry(second, "2"));
		assertThat(this.service.endpoint.value(new String[] { first })).isEqualTo("2");
		assertThat(this.service.remove(first)).isEqualTo("204");
		assertThat(this.values.all()).isEmpty();
	}

	@ParameterizedTest
	@Sweep(sample = { "billing.tenants.org42, billing.tenants.Org-42", "billing.due-days, billing.dueDays" },
			rest = { "billing.tenants.a.b, billing.tenants.a.B", "billing.tenants.a.b, billing.tenants.ab",
					"billing.regions.eu.max-attempts, billing.regions.EU.max-attempts", "banner-text, bannerText" })
	void theKeysOfAMapAndUnboundKeysStayExact(String first, String second) {
		this.values.put(first, "1");
		assertThat(this.service.force(second, "2")).isEqualTo("204");
		assertThat(this.service.remove(second)).isEqualTo("204");
		assertThat(this.service.remove(second)).startsWith("404");
		assertThat(this.values.all()).containsExactly(entry(first, "1"));
	}

	@Test
	void theKeysOfAMapStayExactIfAnotherRecordBindsThemAsComponents() {
		this.service.bind("billing.tenants", Invoices.class);
		this.service.set("billing.tenants.due-days", "1");
		this.service.set("billing.tenants.dueDays", "2");
		assertThat(this.billing.get().tenants()).isEqualTo(Map.of("due-days", 1, "dueDays", 2));
	}

	@Test
	void aChangeNeverUncoversAnOverriddenSpellingAndAuditsTheValueThatApplied() {
		Map<String, String> spellings = Map.of("billing.LIMIT", "1", "billing.Limit", "2", "billing.limit", "3");
		spellings.forEach(this.values::put);
		List<Integer> seen = watch(() -> this.billing.get().limit());
		assertThat(this.service.set("billing.Limit", "4")).isEqualTo("204");
		assertThat(seen).isSubsetOf(3, 4).contains(4);

		spellings.forEach(this.values::put);
		seen.clear();
		assertThat(this.service.remove("billing.limit")).isEqualTo("204");
		assertThat(seen).isSubsetOf(3, 0).contains(0);
		assertThat(this.values.all()).isEmpty();
		assertThat(this.service.audited).extracting("auditEvent.data")
			.containsExactly(Map.of("key", "billing.Limit", "value", "4", "previousValue", "3"),
					Map.of("key", "billing.limit", "previousValue", "3"));
	}

	@Test
	void aChangeThatTheRateLimitInterruptsGets503AndCanBeRepeated() {
		this.values.put("billing.limit", "1");
		for (int i = 2; i < Values.BURST_SECONDS * 20; i++) {
			this.values.put("banner", "text");
		}
		assertThat(this.service.set("billing.Limit", "2")).startsWith("503").contains("billing.limit", "Repeat");
		assertThat(this.service.audited).hasSize(1);
		this.applications.run(1);
		assertThat(this.service.set("billing.Limit", "2")).isEqualTo("204");
		assertThat(this.billing.get().limit()).isEqualTo(2);
	}

	@Test
	void aRemovalOfNothingGets404ButBeatsAnEarlierWriteThatHasNotArrived() {
		ClusterValues remote = new Service().context.getBean(ClusterValues.class);
		this.applications.run(5);
		this.applications.world().isolate(this.applications.world().node(0));
		remote.put("billing.limit", "5");
		this.applications.run(0.1);
		assertThat(this.service.remove("billing.limit")).startsWith("404").contains("'billing.limit' had no value");
		this.applications.world().healAll();
		this.applications.run(30);
		assertThat(remote.all()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "billing.limit", "billing.LIMIT" })
	void aValueThatTheConstructorRejectsDoesNotReplaceAValidOne(String key) {
		this.service.set("billing.limit", "5");
		assertThat(this.service.set(key, "-1")).startsWith("400").contains("must not be negative");
		assertThat(this.values.all()).containsExactly(entry("billing.limit", "5"));
		assertThat(this.service.force(key, "-1")).isEqualTo("204");
		assertThat(this.service.set(key, "6")).isEqualTo("204");
		assertThat(this.billing.get().limit()).isEqualTo(6);
	}

	@Test
	void aValidValueCanBeReplacedByOneThatIsValidOnlyWithAWaitingKey() {
		Supplier<Discount> discount = this.service.bind("discount", Discount.class);
		this.service.set("discount.enabled", "false");
		assertThat(this.service.set("discount.duration", "1h")).startsWith("400").contains("all but the last need");
		assertThat(this.service.force("discount.duration", "1h")).isEqualTo("204");
		assertThat(this.service.set("discount.enabled", "true")).isEqualTo("204");
		assertThat(discount.get()).isEqualTo(new Discount(true, Duration.ofHours(1)));
	}

	@ParameterizedTest
	@CsvSource({ "billing.limit, -1", "billing.steps[0].max-atempts, 1", "billing.codes[2], 1",
			"billing.steps[1].max-attempts, 1" })
	void aFirstValueThatWouldHaveNoEffectIsRefused(String key, String value) {
		assertThat(this.service.set(key, value)).startsWith("400").contains(key);
		assertThat(this.values.all()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "shop.blocked[0] | Set 'shop.blocked' to all its elements, as in \"a,b\"",
					"shop.blocked[3] | \"a,b\"", "shop.codes[0] | \"a,b\"", "shop.steps[0].count | declare a map",
					"shop.tenants.acme.tags[0] | \"a,b\"" })
	void anIndexedKeyOfAListWithADefaultIsRefusedWithoutTheAdviceToForceIt(String key, String advice) {
		Service shop = new Service(SHOP);
		Supplier<Shop> settings = shop.bind("shop", Shop.class);
		Shop before = settings.get();
		assertThat(shop.set(key, "7")).startsWith("400").contains(advice).doesNotContain("force");
		assertThat(settings.get()).isEqualTo(before);
		assertThat(shop.set("shop.blocked", "DE,FR")).isEqualTo("204");
		assertThat(settings.get().blocked()).containsExactly("DE", "FR");
	}

	@Test
	void theSpellingsOfAConstantAreOneKey() {
		Supplier<Shop> shop = this.service.bind("shop", Shop.class);
		for (String spelling : List.of("gold-plus", "GOLD_PLUS", "gold-plus", "GoldPlus")) {
			boolean isEnabled = spelling.startsWith("G");
			assertThat(this.service.set("shop.enabled." + spelling, "" + isEnabled)).isEqualTo("204");
			assertThat(shop.get().enabled()).isEqualTo(Map.of(Tier.GOLD_PLUS, isEnabled));
		}
		assertThat(this.values.all()).hasSize(1);
	}

	@Test
	void ofTwoSavedSpellingsOfAConstantTheFirstInOrderApplies() {
		this.values.put("shop.enabled.silver", "false");
		this.values.put("shop.enabled.SILVER", "true");
		assertThat(this.service.bind("shop", Shop.class).get().enabled()).isEqualTo(Map.of(Tier.SILVER, true));
	}

	@Test
	void theListedKeyOfAnEntryWithADotCanBePosted() {
		Service shop = new Service(SHOP);
		Supplier<Shop> settings = shop.bind("shop", Shop.class);
		assertThat(shop.endpoint.values(true)).containsKey("shop.tenants[acme.com].count");
		assertThat(shop.set("shop.tenants[acme.com].count", "9")).isEqualTo("204");
		assertThat(settings.get().tenants().get("acme.com").count()).isEqualTo(9);
	}

	@ParameterizedTest
	@Sweep(sample = { "timeouts", "tiers" }, rest = { "prices", "sizes", "counts" })
	void theListedKeyOfAnEntryWithADotCanBePostedWhateverTheTypeOfTheMap(String map) {
		String[] values = map.equals("tiers") ? new String[] { "SILVER", "GOLD_PLUS" } : new String[] { "1", "2" };
		Service service = new Service("--hosts." + map + "[acme.com]=" + values[0]);
		Supplier<Hosts> hosts = service.bind("hosts", Hosts.class);
		Hosts before = hosts.get();
		Set<String> listed = service.settings().keySet();
		String key = listed.stream().filter((each) -> each.contains("acme.com")).findFirst().orElseThrow();
		assertThat(service.set(key, values[1])).isEqualTo("204");
		assertThat(hosts.get()).isNotEqualTo(before);
		assertThat(service.settings()).containsOnlyKeys(listed);
	}

	@ParameterizedTest
	@Sweep(sample = { "x.y, x", "x, x.y", "x[0], x" }, rest = { "x.y.z, x", "x.y.z, x.y", "x.y, x.y.z", "x, x[0]" })
	void anEntryOfAMapOfObjectsReplacesNeitherAValueNorADefaultAboveOrBelowIt(String first, String second) {
		Service service = new Service("--preset.extras." + first + "=1");
		for (String prefix : List.of("preset", "saved")) {
			Supplier<Billing> settings = service.bind(prefix, Billing.class);
			if (prefix.equals("saved")) {
				assertThat(service.set("saved.extras." + first, "1")).isEqualTo("204");
			}
			Billing before = settings.get();
			assertThat(service.set(prefix + ".extras." + second, "2")).startsWith("400").contains("\"force\": true");
			assertThat(settings.get()).isEqualTo(before);
			assertThat(service.set(prefix + ".extras.other", "2")).isEqualTo("204");
		}
	}

	@Test
	void aTextReplacesAllPartsOfTheObjectThatItIsConvertedTo() {
		Service service = new Service("--offer.price=5 EUR");
		Supplier<Offer> offer = service.bind("offer", Offer.class);
		assertThat(service.set("offer.price", "6 USD")).isEqualTo("204");
		assertThat(offer.get().price()).isEqualTo(new Price(6, "USD"));
	}

	@ParameterizedTest
	@CsvSource({ "shop.max, shop.min, shop.max", "shop.max, shop.min, SHOP.MAX",
			"shop.free[0], shop.free[1], shop.free[0]" })
	void aValueThatAnotherNeedsCanBeRemovedOnlyAfterThatOne(String needed, String other, String spelling) {
		Supplier<Shop> shop = this.service.bind("shop", Shop.class);
		Shop defaults = shop.get();
		this.service.set(needed, "8");
		this.service.set(other, "6");
		assertThat(this.service.remove(spelling)).startsWith("400").contains(spelling, "?force=true");
		assertThat(this.values.all()).containsOnlyKeys(needed, other);
		assertThat(this.service.remove(other)).isEqualTo("204");
		assertThat(this.service.remove(spelling)).isEqualTo("204");
		assertThat(shop.get()).isEqualTo(defaults);
	}

	@Test
	void aForcedRemovalBlocksOnlyTheChangesThatARestartWouldLose() {
		Supplier<Shop> shop = this.service.bind("shop", Shop.class);
		this.service.set("shop.max", "8");
		this.service.set("shop.min", "6");
		assertThat(this.service.forceRemoval("shop.max")).isEqualTo("204");
		assertThat(this.service.remove("shop.max")).startsWith("404");
		assertThat(this.service.set("shop.min", "7")).startsWith("400").contains("restart", "must not exceed");
		assertThat(this.service.set("shop.limit", "5")).isEqualTo("204");
		assertThat(this.service.remove("shop.limit")).isEqualTo("204");
		assertThat(this.service.set("shop.min", "2")).isEqualTo("204");
		assertThat(shop.get()).extracting(Shop::min, Shop::max).containsExactly(2, 4);
	}

	@Test
	void aRejectedValueCanBeRemovedUnlessAnotherNeedsTheOneThatItHasReplaced() {
		Supplier<Shop> shop = this.service.bind("shop", Shop.class);
		this.service.set("shop.max", "8");
		this.service.set("shop.min", "6");
		this.service.set("shop.limit", "5");
		for (String key : List.of("shop.limit", "shop.ports.7", "shop.limt", "shop.max")) {
			assertThat(this.service.force(key, "x")).isEqualTo("204");
		}
		for (String key : List.of("shop.limit", "shop.ports.7", "shop.limt")) {
			assertThat(this.service.remove(key)).isEqualTo("204");
			assertThat(this.service.remove(key)).startsWith("404");
		}
		assertThat(this.service.remove("shpo.limit")).startsWith("404");
		assertThat(this.service.remove("shop.max")).startsWith("400");
		assertThat(shop.get()).extracting(Shop::limit, Shop::min, Shop::max).containsExactly(1, 6, 8);
	}

	/** Applies each accepted change to a plain map of all settings as well. */
	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3", "4", "5" })
	void inAnySeriesOfChangesOnlyA204ChangesASettingAndOnlyItsOwnAndANewInstanceAgrees(int seed) {
		Service shop = new Service(SHOP);
		Supplier<Shop> running = shop.bind("shop", Shop.class);
		Map<String, String> defaults = shop.settings();
		Random random = new Random(seed);
		Map<String, Integer> answers = new TreeMap<>();
		int changes = Sweep.Cases.isFull() ? 400 : 200;
		for (int i = 1; i <= changes; i++) {
			String[] spellings = KEYS.get(random.nextInt(KEYS.size())).split(" ");
			String key = "shop." + spellings[random.nextInt(spellings.length)];
			String setting = "shop." + spellings[0];
			String value = (random.nextInt(8) == 0) ? "x"
					: key.contains("enabled") ? "" + random.nextBoolean() : "" + random.nextInt(9);
			boolean isRemoval = random.nextInt(3) == 0;
			String change = isRemoval ? "DELETE" : "POST";
			Map<String, String> expected = shop.settings();
			String status = (isRemoval ? shop.remove(key) : shop.set(key, value)).substring(0, 3);
			answers.merge(change + " " + status, 1, Integer::sum);
			Map<String, String> actual = shop.settings();
			String parent = setting.substring(0, setting.lastIndexOf('.') + 1);
			if (status.equals("204") && isRemoval) {
				// A record goes with its last value.
				if (actual.keySet().stream().noneMatch((other) -> other.startsWith(parent))) {
					expected.keySet().removeIf((other) -> other.startsWith(parent));
				}
				expected.put(setting, defaults.getOrDefault(setting, ""));
				// A list without a default falls back on the values of its elements.
				String list = setting.replaceFirst("\\[\\d]$", "");
				for (Map<String, String> settings : List.of(expected, actual)) {
					settings.values().removeAll(Set.of("", "0"));
					if (setting.endsWith("]") || setting.equals("shop.free")) {
						settings.remove(list);
					}
				}
			}
			else if (status.equals("204")) {
				apply(expected, setting, value);
				// A new record has the defaults of its other components.
				actual.keySet().removeIf((other) -> other.startsWith(parent) && !expected.containsKey(other));
				expected.keySet()
					.removeIf((empty) -> expected.get(empty).isEmpty() && setting.startsWith(empty)
							&& !actual.containsKey(empty));
			}
			assertThat(actual).as("%s for %s %s=%s", status, change, key, value).isEqualTo(expected);
			this.applications.run(0.2);
			if (i % 200 == 0) {
				assertThat(new Service(SHOP).bind("shop", Shop.class).get()).isEqualTo(running.get());
			}
		}
		assertThat(answers.keySet()).isSubsetOf("POST 204", "POST 400", "DELETE 204", "DELETE 400", "DELETE 404");
		assertThat(List.of("POST 204", "POST 400", "DELETE 204", "DELETE 404"))
			.allSatisfy((answer) -> assertThat(answers.get(answer)).isGreaterThan(changes / 20));
	}

	private static void apply(Map<String, String> settings, String setting, String value) {
		if (!setting.endsWith("]")) {
			settings.put(setting, value);
			return;
		}
		String list = setting.substring(0, setting.lastIndexOf('['));
		int index = Character.digit(setting.charAt(setting.length() - 2), 10);
		List<String> elements = new ArrayList<>(
				List.of(StringUtils.commaDelimitedListToStringArray(settings.get(list))));
		if (index < elements.size()) {
			elements.remove(index);
		}
		elements.add(index, value);
		settings.put(list, String.join(",", elements));
	}

	/** Returns a list that gets a setting after each change of a value. */
	private <T> List<T> watch(Supplier<T> setting) {
		List<T> seen = new CopyOnWriteArrayList<>();
		TestNode.node(this.service.context).services().deriveFromValues(() -> seen.add(setting.get()));
		return seen;
	}

	@Test
	void aConvertedTextIsMaskedIfOneOfItsPartsIsSecret() {
		Service other = new Service("--p.account=alice:s3cret", "--p.others=bob:s3cret,eve:s3cret", "--p.guest=joe");
		other.bind("p", Logins.class);
		Map<String, String> masked = Map.of("default", "******", "value", "******");
		assertThat(other.endpoint.values(true)).isEqualTo(
				Map.of("p.account", masked, "p.others", masked, "p.guest", Map.of("default", "joe", "value", "joe")));
	}

	record Login(String user, String password) {
	}

	record Logins(Login account, List<Login> others, Login guest) {
	}

	private final class Service {

		final ConfigurableApplicationContext context;

		final List<Object> audited = new ArrayList<>();

		final ClusterValuesEndpoint endpoint;

		Service(String... arguments) {
			this.context = BoundValueChangesTests.this.applications.start(Typed.class, arguments);
			this.endpoint = new ClusterValuesEndpoint(TestNode.node(this.context),
					this.context.getBean(ClusterTypedValues.class), new BoundKeys(List.of()), this.audited::add);
		}

		/** Returns the effective values of the record {@link Shop}. */
		Map<String, String> settings() {
			Map<String, String> all = new TreeMap<>();
			this.context.getBean(ClusterTypedValues.class)
				.boundKeys((_, _) -> false)
				.forEach((key, bound) -> all.put(key, Objects.toString(bound.value(), "")));
			return all;
		}

		<T extends Record> Supplier<T> bind(String prefix, Class<T> type) {
			return this.context.getBean(TypedValues.class).bind(prefix, type);
		}

		String set(String key, String value) {
			return describe(this.endpoint.put(SecurityContext.NONE, new String[] { key }, value, null, null));
		}

		String force(String key, String value) {
			return describe(this.endpoint.put(SecurityContext.NONE, new String[] { key }, value, null, true));
		}

		String remove(String key) {
			return describe(this.endpoint.remove(SecurityContext.NONE, new String[] { key }, null, null));
		}

		String forceRemoval(String key) {
			return describe(this.endpoint.remove(SecurityContext.NONE, new String[] { key }, null, true));
		}

		private static String describe(WebEndpointResponse<Object> answer) {
			return answer.getStatus() + ((answer.getBody() instanceof Map<?, ?> body) ? " " + body.get("problem") : "");
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipValuesAutoConfiguration.class)
	static class Typed {

		@Bean
		@ConfigurationPropertiesBinding
		static Converter<String, Login> login() {
			return (text) -> {
				String[] parts = text.split(":");
				return new Login(parts[0], (parts.length > 1) ? parts[1] : null);
			};
		}

	}

	record Billing(@DefaultValue("true") boolean chargingEnabled, int limit, Retry retry, Map<String, Integer> tenants,
			Map<String, Retry> regions, List<String> codes, List<Retry> steps, Map<String, List<String>> groups,
			Map<String, Object> extras) {

		Billing {
			Assert.isTrue(limit >= 0, "the limit must not be negative");
		}

	}

	record Shop(@DefaultValue("1") int limit, List<String> blocked, @DefaultValue( {
			"x", "y" }) List<String> codes, List<String> free, List<Step> steps, List<Step> later,
			@DefaultValue Step first, Map<String, Step> tenants, Map<Tier, Boolean> enabled, Map<Tier, Step> tiers,
			Map<Integer, Integer> ports, int min, @DefaultValue("4") int max, Map<String, Object> extras){

		Shop {
			Assert.isTrue(limit > 0, "the limit must be positive");
			Assert.isTrue(min <= max, "the minimum must not exceed the maximum");
		}

	}

	record Hosts(Map<String, Duration> timeouts, Map<String, BigDecimal> prices, Map<String, DataSize> sizes,
			Map<String, Integer> counts, Map<String, Tier> tiers) {
	}

	record Offer(Price price) {
	}

	public record Price(int amount, String currency) {

		public static Price valueOf(String text) {
			return new Price(Integer.parseInt(text.substring(0, text.indexOf(' '))),
					text.substring(text.indexOf(' ') + 1));
		}

	}

	record Step(int count, List<String> tags) {
	}

	enum Tier {

		SILVER, GOLD_PLUS

	}

	record Retry(int maxAttempts) {
	}

	record Invoices(int dueDays) {
	}

	record Discount(boolean enabled, Duration duration) {

		Discount {
			Assert.isTrue(enabled == (duration != null), "only an enabled discount has a duration");
		}

	}

	record Coded(Window window, Map<String, Boolean> blocked, int limit, UUID salt, @DefaultValue Backoff backoff,
			Backoff slow) {

		Coded {
			window = (window != null) ? window : new Window(3, 9);
			blocked = (blocked != null) ? blocked : Map.of("aa", true, "bb", true);
			slow = (slow != null) ? slow : new Backoff(2, 500, null);
			salt = (salt != null) ? salt : UUID.randomUUID();
		}

		record Backoff(@DefaultValue("2") int delay, Integer maxDelay, UUID jitter) {

			Backoff {
				maxDelay = (maxDelay != null) ? maxDelay : 10 * delay;
				jitter = (jitter != null) ? jitter : UUID.randomUUID();
			}

		}

		record Window(int from, int to) {

			Window {
				Assert.isTrue(from <= to, "The window ends before it begins");
			}

		}

	}

}
