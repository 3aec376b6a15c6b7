package io.gossip.boot.cache;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Knows the thread that starts the application, until that is ready for the first time.
 */
final class WarmUp implements ApplicationListener<ApplicationEvent> {

	private final ApplicationContext context;

	private volatile @Nullable Thread starting = Thread.currentThread();

	WarmUp(ApplicationContext context) {
		this.context = context;
	}

	boolean isThisThread() {
		return Thread.currentThread().equals(this.starting);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		// Only a SpringApplication ever says that it is ready.
		boolean isOver = (event instanceof AvailabilityChangeEvent<?> change
				&& change.getState() == ReadinessState.ACCEPTING_TRAFFIC)
				|| (event instanceof ContextRefreshedEvent
						&& !this.context.containsLocalBean("springApplicationArguments"));
		if (isOver) {
			this.starting = null;
		}
	}

}
