package io.gossip.boot.endpoint;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.ChildProcess;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

/**
 * A headless Chromium that shows one page at a time. It is controlled by the DevTools
 * protocol, so it needs no driver and no library.
 */
final class Browser implements AutoCloseable, WebSocket.Listener {

	private static final List<String> PROGRAMS = List.of("chromium", "chromium-browser", "google-chrome");

	private static final Pattern ADDRESS = Pattern.compile("DevTools listening on (ws://\\S+)\\R");

	private static final int DEADLINE_SECONDS = 60;

	private final Path profile;

	private final ChildProcess process;

	private final WebSocket socket;

	/** The session of the tab that shows the page, empty before the first page. */
	private volatile String session = "";

	private final AtomicInteger calls = new AtomicInteger();

	private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();

	private final StringBuilder message = new StringBuilder();

	private final List<String> errors = new CopyOnWriteArrayList<>();

	private final List<URI> requests = new CopyOnWriteArrayList<>();

	/** Starts a browser, and fails if none is installed. */
	Browser() throws IOException {
		this.profile = Files.createTempDirectory("gossip-browser");
		// As root, Chromium runs only without its sandbox. It opens only our own page.
		this.process = ChildProcess
			.command(program(), "--headless=new", "--no-sandbox", "--disable-gpu", "--hide-scrollbars",
					"--remote-debugging-port=0", "--user-data-dir=" + this.profile, "about:blank")
			.start();
		String address = this.process.awaitOutput(ADDRESS).group(1);
		this.socket = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(URI.create(address), this).join();
	}

	private static String program() {
		return PROGRAMS.stream().filter(ChildProcess::isInstalled).findFirst().orElse(PROGRAMS.get(0));
	}

	/** Calls a method of the DevTools protocol for the tab. */
	JsonNode call(String method, Map<String, ?> parameters) {
		return call(this.session, method, parameters);
	}

	private JsonNode call(@Nullable String target, String method, Map<String, ?> parameters) {
		int id = this.calls.incrementAndGet();
		CompletableFuture<JsonNode> answer = new CompletableFuture<>();
		this.answers.put(id, answer);
		Map<String, Object> request = new ConcurrentHashMap<>(Map.of("id", id, "method", method, "params", parameters));
		if (target != null) {
			request.put("sessionId", target);
		}
		this.socket.sendText(JsonMapper.shared().writeValueAsString(request), true).join();
		JsonNode result = answer.orTimeout(DEADLINE_SECONDS, TimeUnit.SECONDS).join();
		if (result.has("error")) {
			throw new IllegalStateException(method + ": " + result.get("error"));
		}
		return result.get("result");
	}

	@Override
	public @Nullable CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
		this.message.append(data);
		if (last) {
			JsonNode json = JsonMapper.shared().readTree(this.message.toString());
			this.message.setLength(0);
			CompletableFuture<JsonNode> answer = json.has("id") ? this.answers.remove(json.get("id").asInt()) : null;
			if (answer != null) {
				answer.complete(json);
			}
			else if (json.path("sessionId").asString("").equals(this.session)) {
				onEvent(json.path("method").asString(""), json.path("params"));
			}
		}
		webSocket.request(1);
		return null;
	}

	private void onEvent(String method, JsonNode parameters) {
		boolean isError = method.equals("Runtime.exceptionThrown")
				|| method.equals("Log.entryAdded") && parameters.at("/entry/level").asString("").equals("error")
				|| method.equals("Runtime.consoleAPICalled") && parameters.path("type").asString("").equals("error");
		if (isError) {
			this.errors.add(parameters.toString());
		}
		else if (method.equals("Network.requestWillBeSent")) {
			this.requests.add(URI.create(parameters.at("/request/url").asString()));
		}
	}

	/**
	 * Opens a page in a new tab of the given size and closes the tab before it, whose
	 * late errors do not count. The given scripts run before those of the page.
	 */
	void open(String url, int width, int height, boolean isDark, String... scripts) {
		if (!this.session.isEmpty()) {
			call("Page.close", Map.of());
		}
		String target = call(null, "Target.createTarget", Map.of("url", "about:blank")).get("targetId").asString();
		this.session = call(null, "Target.attachToTarget", Map.of("targetId", target, "flatten", true)).get("sessionId")
			.asString();
		this.errors.clear();
		this.requests.clear();
		for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
			call(domain + ".enable", Map.of());
		}
		for (String script : scripts) {
			call("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
		}
		call("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
		call("Emulation.setEmulatedMedia", Map.of("features",
				List.of(Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light"))));
		call("Page.navigate", Map.of("url", url));
	}

	/** Returns the value of a JavaScript expression. A promise is awaited. */
	JsonNode evaluate(String expression) {
		JsonNode result = call("Runtime.evaluate",
				Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
		if (result.has("exceptionDetails")) {
			throw new IllegalStateException(result.get("exceptionDetails").toString());
		}
		return result.path("result").path("value");
	}

	/**
	 * Returns the text of the first element that a selector finds, empty if there is
	 * none.
	 */
	String text(String selector) {
		return evaluate(
				"document.querySelector(" + JsonMapper.shared().writeValueAsString(selector) + ")?.textContent ?? ''")
			.asString();
	}

	/** Waits until an element contains a text. */
	void await(String selector, String text) {
		TestNode.await("'" + text + "' in " + selector, () -> text(selector).contains(text));
	}

	/** Waits until the page offers a view, and opens it. */
	void choose(String view) {
		String button = "document.querySelector('#choice [data-view=" + view + "]:not([hidden])')";
		TestNode.await("the view " + view, () -> evaluate("!!" + button).asBoolean());
		evaluate(button + ".click()");
	}

	/** Saves what the tab shows. */
	void save(Path file, boolean isWholePage) {
		String data = call("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", isWholePage))
			.get("data")
			.asString();
		try {
			Files.createDirectories(file.getParent());
			Files.write(file, Base64.getDecoder().decode(data));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the errors in the console since the page was opened. */
	List<String> errors() {
		return new ArrayList<>(this.errors);
	}

	/** Returns the addresses that were asked for since the page was opened. */
	List<URI> requests() {
		return new ArrayList<>(this.requests);
	}

	@Override
	public void close() throws IOException {
		this.socket.abort();
		this.process.kill();
		TestNode.await("the end of the browser's writes",
				() -> FileSystemUtils.deleteRecursively(this.profile) || !Files.exists(this.profile));
	}

}
