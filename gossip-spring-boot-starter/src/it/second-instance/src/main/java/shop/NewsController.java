package shop;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;

import io.gossip.Topic;
import io.gossip.TopicMessage;

import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class NewsController {

	private final Set<BlockingQueue<String>> browsers = ConcurrentHashMap.newKeySet();

	private final Topic<String> news;

	NewsController(Topic<String> news) {
		this.news = news;
	}

	// docs: queueForOwnBrowsers

	@GetMapping("/news")
	SseEmitter connect() {
		SseEmitter emitter = new SseEmitter(0L);
		BlockingQueue<String> queue = new ArrayBlockingQueue<>(100);
		this.browsers.add(queue);
		Thread.startVirtualThread(() -> {
			try {
				emitter.send(SseEmitter.event().comment("connected"));
				while (this.browsers.contains(queue)) {
					emitter.send(queue.take());
				}
			}
			catch (IOException | IllegalStateException | InterruptedException ex) {
				this.browsers.remove(queue);
			}
		});
		return emitter;
	}

}
