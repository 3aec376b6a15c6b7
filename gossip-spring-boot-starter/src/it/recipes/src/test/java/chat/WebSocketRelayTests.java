package chat;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.gossip.Codec;
import jakarta.websocket.ContainerProvider;
import jakarta.websocket.WebSocketContainer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import support.Instances;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.stomp.StompHeaders;
import org.springframework.messaging.simp.stomp.StompSession;
import org.springframework.messaging.simp.stomp.StompSessionHandlerAdapter;
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.messaging.WebSocketStompClient;

import static org.assertj.core.api.Assertions.assertThat;
import static support.Instances.await;

/** Tests the recipe with STOMP clients of two instances of one service, and one of another. */
@ExtendWith(OutputCaptureExtension.class)
class WebSocketRelayTests {

	private static final String NEWS = "/topic/news";

	private static final String INBOX = "/queue/inbox";

	/** Begins the messages with which the tests find out that others have arrived. */
	private static final String MARKER = "marker ";

	private static final Instances INSTANCES = new Instances(ChatApplication.class, "--spring.cloud.bus.enabled=false");

	private static ConfigurableApplicationContext first;

	private static ConfigurableApplicationContext second;

	private static ConfigurableApplicationContext other;

	private final List<Client> clients = new ArrayList<>();

	@BeforeAll
	static void start() {
		first = INSTANCES.join("chat");
		second = INSTANCES.join("CHAT");
		other = INSTANCES.join("support");
	}

	@AfterAll
	static void stop() {
		INSTANCES.close();
	}

	@AfterEach
	void disconnect() {
		this.clients.stream().map((client) -> client.session).filter(StompSession::isConnected).forEach(StompSession::disconnect);
	}

	@Test
	void broadcastsArriveOnceAndInOrderOnEachInstance() throws Exception {
		Client local = connect(first, "ann");
		Client remote = connect(second, "bob");
		List<String> texts = IntStream.range(0, 500).mapToObj(Integer::toString).toList();
		texts.forEach((text) -> template(first).convertAndSend(NEWS, text));
		flush();
		assertThat(local.texts()).isEqualTo(texts);
		assertThat(remote.texts()).isEqualTo(texts);
	}

	@Test
	void aTickerThatEveryInstanceSendsArrivesOnceWithTheHeaderRelayed() throws Exception {
		List<Client> both = List.of(connect(first, "ann"), connect(second, "bob"));
		for (ConfigurableApplicationContext instance : List.of(first, second)) {
			template(instance).convertAndSend(NEWS, (Object) "tick", Map.<String, Object>of("relayed", true));
		}
		flush();
		assertThat(both).allSatisfy((client) -> assertThat(client.texts()).containsExactly("tick"));
	}

	@Test
	void aMessageKeepsItsBodyContentTypeAndHeaders() throws Exception {
		Client local = connect(first, "ann");
		Client remote = connect(second, "ann");
		Map<String, Object> headers = Map.of("priority", "high");
		template(first).convertAndSend(NEWS, (Object) Map.of("item", "thé"), headers);
		template(first).convertAndSendToUser("ann", INBOX, Map.of("item", "thé"), headers);
		flush();
		for (Client client : List.of(local, remote)) {
			assertThat(client.frames()).extracting((frame) -> frame.headers().getDestination())
				.containsExactly(NEWS, "/user" + INBOX);
			assertThat(client.frames()).allSatisfy((frame) -> {
				assertThat(frame.text()).isEqualTo("{\"item\":\"thé\"}");
				assertThat(frame.headers().getContentType()).isEqualTo(MimeTypeUtils.APPLICATION_JSON);
				assertThat(frame.headers().get("priority")).containsExactly("high");
				assertThat(frame.headers().keySet()).isEqualTo(local.frames().get(0).headers().keySet());
			});
		}
	}

	@Test
	void theReplyOfAControllerReachesEverybodyTheUserOrTheSession() throws Exception {
		Client sender = connect(first, "ann");
		Client sameUser = connect(second, "ann");
		Client otherUser = connect(second, "bob");
		sender.sendAndAwait("/app/all", "all");
		await().until(() -> sameUser.texts().contains("all"));
		sender.sendAndAwait("/app/session", "session");
		sender.sendAndAwait("/app/user", "user");
		await().until(() -> sameUser.texts().contains("user"));
		flush();
		assertThat(sender.texts()).containsExactly("all", "session", "user");
		assertThat(sameUser.texts()).containsExactly("all", "user");
		assertThat(otherUser.texts()).containsExactly("all");
	}

	@Test
	void aMessageToAUserReachesEachOfTheirSessionsOnceAndNobodyElse() throws Exception {
		List<Client> ann = List.of(connect(first, "ann"), connect(second, "ann"), connect(second, "ann"));
		Client bob = connect(second, "bob");
		Client eve = connect(first, "eve");
		template(first).convertAndSendToUser("ann", INBOX, "for ann");
		template(first).convertAndSendToUser("bob", INBOX, "for bob");
		template(first).convertAndSendToUser("nobody", INBOX, "for nobody");
		flush();
		assertThat(ann).allSatisfy((client) -> assertThat(client.texts()).containsExactly("for ann"));
		assertThat(bob.texts()).containsExactly("for bob");
		assertThat(eve.texts()).isEmpty();
	}

	@Test
	void aMessageCrossesTheNetworkOnceAndDoesNotReachTheClientsOfAnotherService() throws Exception {
		connect(first, "ann");
		connect(second, "ann");
		Client stranger = connect(other, "ann");
		List<String> published = new CopyOnWriteArrayList<>();
		try (var spy = Instances.cluster(other)
			.topic("stomp/chat", Codec.string())
			.subscribe((message) -> published.add(message.payload()))) {
			template(first).convertAndSend(NEWS, (Object) "for all", Map.<String, Object>of("counted", "yes"));
			template(first).convertAndSendToUser("ann", INBOX, "for ann", Map.of("counted", "yes"));
			flush();
			template(first).convertAndSend("/topic/end", "");
			template(second).convertAndSend("/topic/end", "");
			await().until(() -> published.stream().filter((json) -> json.contains("/topic/end")).count() == 2);
		}
		assertThat(published).filteredOn((json) -> json.contains("counted")).hasSize(2);
		awaitMarker(other, List.of(stranger));
		assertThat(stranger.texts()).isEmpty();
	}

	@Test
	void whatAClientSendsStraightToTheBrokerStaysOnItsInstance() throws Exception {
		Client sender = connect(first, "ann");
		Client remote = connect(second, "bob");
		sender.sendAndAwait(NEWS, "direct");
		flush();
		assertThat(remote.texts()).isEmpty();
	}

	@Test
	void aMessageThatIsTooLargeReachesLocalClientsAndIsLogged(CapturedOutput output) throws Exception {
		Client local = connect(first, "ann");
		Client remote = connect(second, "bob");
		template(first).convertAndSend(NEWS, "x".repeat(50_000));
		template(first).convertAndSend(NEWS, "x".repeat(48_000));
		flush();
		assertThat(local.texts()).extracting(String::length).containsExactly(50_000, 48_000);
		assertThat(remote.texts()).extracting(String::length).containsExactly(48_000);
		assertThat(output).contains("Only local clients got the message to /topic/news: java.lang.IllegalArgumentException");
	}

	@Test
	void beforeTheNodeHasJoinedAMessageReachesLocalClientsAndIsLogged(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext alone = INSTANCES.startWithoutJoining("chat")) {
			Client local = connect(alone, "ann");
			template(alone).convertAndSend(NEWS, "early");
			await().until(() -> local.texts().contains("early"));
			assertThat(output).contains("Only local clients got the message to /topic/news: java.lang.IllegalStateException");
			local.session.disconnect();
			this.clients.remove(local);
		}
	}

	@Test
	void aStoppingInstanceRelaysUntilItHasLeftAndLogsLaterMessages(CapturedOutput output) throws Exception {
		ConfigurableApplicationContext stopping = INSTANCES.join("chat");
		Client remote = connect(first, "ann");
		SimpMessagingTemplate template = template(stopping);
		// A plain Lifecycle stops after the web server.
		stopping.getBeanFactory().registerSingleton("farewell", new Lifecycle() {

			@Override
			public void start() {
			}

			@Override
			public boolean isRunning() {
				return true;
			}

			@Override
			public void stop() {
				template.convertAndSend(NEWS, "goodbye");
			}

		});
		stopping.close();
		await().until(() -> remote.texts().contains("goodbye"));
		template.convertAndSend("/topic/late", "too late");
		assertThat(output).contains("Only local clients got the message to /topic/late");
	}

	/**
	 * Waits until everything that the first instance has sent has arrived, and so has any
	 * echo from the second. This relies on the order of each instance's messages.
	 */
	private void flush() {
		List<Client> ofService = this.clients.stream().filter((client) -> client.instance != other).toList();
		awaitMarker(first, ofService);
		awaitMarker(second, ofService);
	}

	private static void awaitMarker(ConfigurableApplicationContext sender, List<Client> receivers) {
		String marker = MARKER + UUID.randomUUID();
		template(sender).convertAndSend(NEWS, marker);
		await().until(() -> receivers.stream().allMatch((client) -> client.has(marker)));
	}

	private Client connect(ConfigurableApplicationContext instance, String user) throws Exception {
		Client client = new Client(instance, user);
		this.clients.add(client);
		return client;
	}

	private static SimpMessagingTemplate template(ConfigurableApplicationContext instance) {
		return instance.getBean(SimpMessagingTemplate.class);
	}

	private record Frame(StompHeaders headers, String text) {
	}

	/** A STOMP session that has subscribed to the news and to the inbox of its user. */
	private static final class Client extends StompSessionHandlerAdapter {

		private final List<Frame> received = new CopyOnWriteArrayList<>();

		private final ConfigurableApplicationContext instance;

		private final StompSession session;

		Client(ConfigurableApplicationContext instance, String user) throws Exception {
			WebSocketContainer container = ContainerProvider.getWebSocketContainer();
			container.setDefaultMaxTextMessageBufferSize(64 * 1024);
			this.instance = instance;
			this.session = new WebSocketStompClient(new StandardWebSocketClient(container))
				.connectAsync("ws://" + Instances.address(instance) + "/chat?" + user, this)
				.get(60, TimeUnit.SECONDS);
			this.session.subscribe(NEWS, this);
			this.session.subscribe("/user" + INBOX, this);
			// The simple broker sends no receipts, so only a message confirms a subscription.
			for (String destination : List.of(NEWS, "/app/session")) {
				String marker = MARKER + UUID.randomUUID();
				await().until(() -> {
					send(destination, marker);
					return has(marker);
				});
			}
		}

		void sendAndAwait(String destination, String text) {
			send(destination, text);
			await().until(() -> has(text));
		}

		private void send(String destination, String text) {
			this.session.send(destination, text.getBytes(StandardCharsets.UTF_8));
		}

		boolean has(String text) {
			return this.received.stream().anyMatch((frame) -> frame.text().equals(text));
		}

		List<Frame> frames() {
			return this.received.stream().filter((frame) -> !frame.text().startsWith(MARKER)).toList();
		}

		List<String> texts() {
			return frames().stream().map(Frame::text).toList();
		}

		@Override
		public Type getPayloadType(StompHeaders headers) {
			return byte[].class;
		}

		@Override
		public void handleFrame(StompHeaders headers, Object payload) {
			this.received.add(new Frame(headers, new String((byte[]) payload, StandardCharsets.UTF_8)));
		}

	}

}
