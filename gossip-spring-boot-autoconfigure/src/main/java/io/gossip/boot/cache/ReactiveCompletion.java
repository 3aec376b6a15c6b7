package io.gossip.boot.cache;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

/**
 * Like {@link AfterCompletion}, for one call of a method that returns a {@code Mono} or
 * {@code Flux}. Its transaction is in Reactor's context, so it is known only at the
 * subscription.
 */
final class ReactiveCompletion implements TransactionSynchronization {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.cache");

	/** Those from before the subscription have already run, and run again. */
	private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();

	private volatile boolean isInTransaction;

	@Nullable Object follow(@Nullable Object result) {
		if (result instanceof Mono<?> mono) {
			return register().then(mono);
		}
		return (result instanceof Flux<?> flux) ? register().thenMany(flux) : result;
	}

	private Mono<?> register() {
		return TransactionSynchronizationManager.forCurrentTransaction().doOnNext((transaction) -> {
			this.isInTransaction = transaction.isSynchronizationActive() && transaction.isActualTransactionActive();
			if (this.isInTransaction) {
				transaction.registerSynchronization(this);
			}
		}).onErrorComplete(NoTransactionException.class);
	}

	boolean defer(Runnable action) {
		this.actions.add(action);
		return this.isInTransaction || AfterCompletion.defer(action);
	}

	@Override
	public Mono<Void> afterCompletion(int status) {
		return Mono.fromRunnable(() -> {
			this.isInTransaction = false;
			for (Runnable action = this.actions.poll(); action != null; action = this.actions.poll()) {
				try {
					action.run();
				}
				catch (RuntimeException ex) {
					LOGGER.error("An eviction at the end of a transaction has failed", ex);
				}
			}
		});
	}

}
