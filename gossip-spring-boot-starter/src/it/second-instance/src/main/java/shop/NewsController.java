package shop;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Topic;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class NewsController {

	private final Set<SseEmitter> clients = ConcurrentHashMap.newKeySet();

	// docs: void announce(

	@GetMapping("/news")
	SseEmitter connect() throws IOException {
		SseEmitter client = new SseEmitter(0L);
		this.clients.add(client);
		client.send(SseEmitter.event().comment("connected"));
		return client;
	}

	private void sendToOwnClients(String text) {
		for (SseEmitter client : this.clients) {
			try {
				client.send(text);
			}
			catch (IOException ex) {
				this.clients.remove(client);
			}
		}
	}

}
