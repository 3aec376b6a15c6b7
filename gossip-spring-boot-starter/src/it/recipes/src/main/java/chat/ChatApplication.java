package chat;

import java.security.Principal;
import java.util.Map;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.stereotype.Controller;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/** An application as it is before the recipe is added. The query of the URL names the user. */
@SpringBootApplication
@EnableWebSocketMessageBroker
class ChatApplication implements WebSocketMessageBrokerConfigurer {

	@Override
	public void registerStompEndpoints(StompEndpointRegistry registry) {
		registry.addEndpoint("/chat").setHandshakeHandler(new DefaultHandshakeHandler() {

			@Override
			protected Principal determineUser(ServerHttpRequest request, WebSocketHandler handler,
					Map<String, Object> attributes) {
				String name = request.getURI().getQuery();
				return () -> name;
			}

		});
	}

	@Override
	public void configureMessageBroker(MessageBrokerRegistry registry) {
		registry.setApplicationDestinationPrefixes("/app").enableSimpleBroker("/topic", "/queue");
	}

	@Controller
	static class Replies {

		@MessageMapping("/all")
		@SendTo("/topic/news")
		String toAll(String text) {
			return text;
		}

		@MessageMapping("/user")
		@SendToUser("/queue/inbox")
		String toUser(String text) {
			return text;
		}

		@MessageMapping("/session")
		@SendToUser(destinations = "/queue/inbox", broadcast = false)
		String toSession(String text) {
			return text;
		}

	}

}
