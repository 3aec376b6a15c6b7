package refresh;

import java.util.concurrent.atomic.AtomicInteger;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.event.EventListener;

/** An application with one property, which counts its refreshes. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(RefreshApplication.Greeting.class)
class RefreshApplication {

	final AtomicInteger refreshes = new AtomicInteger();

	@EventListener(RefreshScopeRefreshedEvent.class)
	void refreshed() {
		this.refreshes.incrementAndGet();
	}

	@ConfigurationProperties("greeting")
	static class Greeting {

		private volatile String text;

		public String getText() {
			return this.text;
		}

		public void setText(String text) {
			this.text = text;
		}

	}

}
