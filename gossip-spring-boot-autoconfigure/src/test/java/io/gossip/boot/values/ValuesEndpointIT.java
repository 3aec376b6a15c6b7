package io.gossip.boot.values;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.ClusterValues;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

/** What an operator can do to a bound record over HTTP, and see of it. */
class ValuesEndpointIT {

	@AutoClose
	private static final ConfigurableApplicationContext SERVICE = TestNode.web(Notifications.class,
			Notifications.EXPOSED, Notifications.WRITABLE, "--gossip.node.name=one", "--notify.limits.org42=1",
			"--notify.delay=90s", "--notify.countries=de,fr", "--notify.provider.api-key=hunter2",
			"--notify.provider.callback=https://example.org/hooks/hunter2");

	private final ClusterValues values = TestNode.cluster(SERVICE).values();

	@AfterEach
	void removeValues() {
		this.values.all().keySet().forEach(this.values::remove);
	}

	private static HttpResponse<String> request(String method, String path, String json) {
		return Notifications.request(SERVICE.getEnvironment().getProperty("local.server.port"), method, path, json);
	}

	private static HttpResponse<String> set(String key, String value) {
		return request("POST", "/" + key, "{'value': '" + value + "'}");
	}

	private static Notifications.Settings settings() {
		return SERVICE.getBean(Notifications.class).settings.get();
	}

	private static JsonNode json(HttpResponse<String> response) {
		return JsonMapper.shared().readTree(response.body());
	}

	@ParameterizedTest
	@CsvSource({ "notify.sms-enabled, flase, Invalid boolean value", "notify.smsEnabled, '', primitive type",
			"notify.batch, 1O, not a valid number", "notify.batch, 101, 100", "notify.delay, '', not a valid Duration",
			"notify.limits.org:42, many, not a valid number", "notify.limits.Org-42, 51, 50",
			"notify.window.from, one, not a valid number", "notify.email-enable, false, 'notify.email-enabled'",
			"notify.emailEnable, false, 'notify.email-enabled'", "notify.sms-enabeld, false, 'notify.sms-enabled'",
			"NOTIFY_SMS_ENABLED, false, 'notify.sms-enabled'", "notify.window.form, 1, 'notify.window.from'",
			"notifi.batch, 1, 'notify.batch'", "notify.flow, 5, notify.sms-enabled",
			"notify.batch-eu, 5, notify.window.from" })
	void aMistakeIsRefusedWithItsReasonUnlessItIsForced(String key, String value, String reason) {
		HttpResponse<String> refusal = set(key, value);
		assertThat(refusal.statusCode()).isEqualTo(400);
		assertThat(json(refusal).get("problem").asString()).contains(key, reason, "\"force\": true");
		assertThat(this.values.all()).isEmpty();

		assertThat(request("POST", "/" + key, "{'value': '" + value + "', 'force': true}").statusCode()).isEqualTo(204);
		assertThat(this.values.all()).containsExactly(entry(key, value));
		assertThat(request("DELETE", "/" + key, "").statusCode()).isEqualTo(204);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "notify-eu.flow", "checkout.flow", "notify.limits.a", "notify.limits.org43", "notify.BATCH" })
	void otherKeysAndTheEntriesOfAMapAreFree(String key) {
		assertThat(set(key, "5").statusCode()).isEqualTo(204);
	}

	@Test
	void aKeyThatExistsIsNoMisspelling() {
		this.values.put("notify.batchs", "1");
		assertThat(set("notify.batchs", "2").statusCode()).isEqualTo(204);
	}

	@Test
	void aSecondSpellingReplacesTheFirstAndARemovalOfNothingGets404() {
		set("notify.sms-enabled", "true");
		assertThat(set("notify.smsEnabled", "false").statusCode()).isEqualTo(204);
		assertThat(settings().smsEnabled()).isFalse();
		assertThat(request("DELETE", "/notify.sms-enabled", "").statusCode()).isEqualTo(204);
		HttpResponse<String> again = request("DELETE", "/notify.sms-enabled", "");
		assertThat(again.statusCode()).isEqualTo(404);
		assertThat(json(again).get("problem").asString()).contains("'notify.sms-enabled' had no value");
	}

	@Test
	void keysThatAreValidOnlyTogetherCanBeSetAndRemovedOneByOne() {
		assertThat(set("notify.window.from", "8").statusCode()).isEqualTo(400);
		assertThat(request("POST", "/notify.window.from", "{'value': '8', 'force': true}").statusCode()).isEqualTo(204);
		assertThat(set("notify.window.to", "20").statusCode()).isEqualTo(204);
		assertThat(settings().window()).isEqualTo(new Notifications.Window(8, 20));
		HttpResponse<String> refusal = request("DELETE", "/notify.window.to", "");
		assertThat(refusal.statusCode()).isEqualTo(400);
		assertThat(json(refusal).get("problem").asString()).contains("notify.window.to", "both ends", "?force=true");
		assertThat(request("DELETE", "/notify.window.to?force=true", "").statusCode()).isEqualTo(204);
		assertThat(request("DELETE", "/notify.window.from", "").statusCode()).isEqualTo(204);
		assertThat(settings().window()).isNull();
	}

	@Test
	void aListIsPostedAsOneText() {
		assertThat(set("notify.countries", "DE,FR").statusCode()).isEqualTo(204);
		assertThat(settings().countries()).containsExactly("DE", "FR");
	}

	@Test
	void aTenantWithAColonGetsItsOwnLimit() {
		assertThat(set("notify.limits.org:42", "9").statusCode()).isEqualTo(204);
		assertThat(settings().limits()).isEqualTo(Map.of("org:42", 9, "org42", 1));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "/eu/west/flag | eu/west/flag", "/a%20b/m%C3%BC,c | a b/mü,c", "/a+b | a+b",
			"/100%25 | 100%", "/a%3Bb | a;b", "/report.json | report.json" })
	void aKeyMayHaveSlashesAndEscapedCharacters(String path, String key) {
		assertThat(request("POST", path, "{'value': 'on'}").statusCode()).isEqualTo(204);
		assertThat(this.values.all()).containsExactly(entry(key, "on"));
		assertThat(request("GET", path, "").body()).isEqualTo("on");
		assertThat(request("DELETE", path, "").statusCode()).isEqualTo(204);
		assertThat(this.values.all()).isEmpty();
	}

	@Test
	void aKeyThatNoPathCanExpressIsGivenAsAParameter() {
		assertThat(request("POST", "", "{'key': '/a//b/', 'value': 'on'}").statusCode()).isEqualTo(204);
		assertThat(this.values.all()).containsExactly(entry("/a//b/", "on"));
		assertThat(request("DELETE", "?key=/a//b/", "").statusCode()).isEqualTo(204);
		assertThat(this.values.all()).isEmpty();
		assertThat(request("DELETE", "", "").statusCode()).isEqualTo(400);
	}

	@Test
	void aKeyMayHaveASlashAndARemovalCanBeForcedOnWebFluxToo() {
		try (ConfigurableApplicationContext reactive = TestNode.application(Notifications.class)
			.web(WebApplicationType.REACTIVE)
			.run("--server.port=0", "--server.address=127.0.0.1", Notifications.EXPOSED, Notifications.WRITABLE)) {
			String port = reactive.getEnvironment().getProperty("local.server.port");
			assertThat(Notifications.request(port, "POST", "/eu/sms", "{'value': 'off'}").statusCode()).isEqualTo(204);
			assertThat(TestNode.cluster(reactive).values().get("eu/sms")).contains("off");
			assertThat(Notifications.request(port, "DELETE", "/eu/sms", "").statusCode()).isEqualTo(204);
			assertThat(TestNode.cluster(reactive).values().all()).isEmpty();

			TestNode.cluster(reactive).values().put("notify.window.from", "8");
			TestNode.cluster(reactive).values().put("notify.window.to", "20");
			assertThat(Notifications.request(port, "DELETE", "/notify.window.to", "").statusCode()).isEqualTo(400);
			assertThat(Notifications.request(port, "DELETE", "?key=notify.window.to&force=true", "").statusCode())
				.isEqualTo(204);
			assertThat(TestNode.cluster(reactive).values().all()).containsOnlyKeys("notify.window.from");
		}
	}

	@Test
	void oneRequestListsTheBoundKeysWithoutSecrets() {
		set("notify.sms-enabled", "false");
		set("notify.limits.org:42", "9");
		assertThat(json(request("GET", "?bound=true", ""))).isEqualTo(JsonMapper.shared().readTree("""
				{ "notify.batch": { "default": "0", "value": "0" },
				  "notify.countries": { "default": "de,fr", "value": "de,fr" },
				  "notify.delay": { "default": "90s", "value": "90s" },
				  "notify.email-enabled": { "default": "true", "value": "true" },
				  "notify.limits.org42": { "default": "1", "value": "1" },
				  "notify.limits.org:42": { "value": "9" },
				  "notify.password-reset-enabled": { "default": "false", "value": "false" },
				  "notify.provider.api-key": { "default": "******", "value": "******" },
				  "notify.provider.callback": { "default": "******", "value": "******" },
				  "notify.sms-enabled": { "default": "true", "value": "false" },
				  "notify.window.from": {}, "notify.window.to": {} }"""));
	}

	@Test
	void anotherInstanceShowsTheUserAndTheAuditEventHasThePreviousValue() throws Exception {
		List<Map<String, Object>> audited = new CopyOnWriteArrayList<>();
		SERVICE.addApplicationListener((event) -> {
			if (event instanceof AuditApplicationEvent audit) {
				audited.add(audit.getAuditEvent().getData());
			}
		});
		set("notify.batch", "5");
		set("notify.batch?as=alice", "6");
		assertThat(audited).last().isEqualTo(Map.of("key", "notify.batch", "value", "6", "previousValue", "5"));
		try (ConfigurableApplicationContext other = TestNode.web(Notifications.class, Notifications.EXPOSED,
				TestNode.seed(SERVICE))) {
			String shown = "\"value\":\"6\",\"writer\":\"one\",\"user\":\"alice\"";
			assertThat(TestNode.get(other, "/actuator/gossipvalues").body()).contains(shown);
			assertThat(TestNode.get(other, "/actuator/gossip").body()).contains(shown);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theLogAndTheClusterEndpointQuoteEachIgnoredValueThatIsExposedButHealthDoesNot(CapturedOutput output)
			throws Exception {
		for (String value : List.of("embargoed", "classified")) {
			this.values.put("notify.batch", value);
			String warning = "ignore notify.batch='" + value + "' from one (not a valid number). The last valid";
			assertThat(output).contains(warning);
			assertThat(TestNode.get(SERVICE, "/actuator/gossip").body()).contains(warning);
			assertThat(TestNode.get(SERVICE, "/actuator/health").body()).contains("the log says which")
				.doesNotContain(value);
		}
	}

	@Test
	void theClusterEndpointMasksValuesThatAreNotExposed() throws Exception {
		set("banner?as=alice", "embargoed");
		TestNode.cluster(SERVICE).values().put("notify.batch", "embargoed");
		try (ConfigurableApplicationContext other = TestNode.web(Notifications.class, TestNode.seed(SERVICE),
				"--spring.jmx.enabled=true", "--management.endpoints.jmx.exposure.include=gossipvalues")) {
			assertThat(TestNode.get(other, "/actuator/gossip").body())
				.contains("\"key\":\"banner\",\"value\":\"******\"",
						"ignore some cluster values (the log says which). The last valid")
				.doesNotContain("embargoed", "alice");
			assertThat(TestNode.get(other, "/actuator/health").body()).contains("the log says which")
				.doesNotContain("embargoed");
		}
	}

}
