package io.gossip.boot.cache;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Defers actions until the transaction of the thread has been committed. If other
 * instances evicted a value before the commit, they could load the old value again.
 */
final class AfterCommit {

	static final boolean TRANSACTIONS = ClassUtils.isPresent("org.springframework.transaction.TransactionManager",
			AfterCommit.class.getClassLoader());

	private static final boolean DECORATORS = TRANSACTIONS
			&& ClassUtils.isPresent("org.springframework.cache.transaction.TransactionAwareCacheManagerProxy",
					AfterCommit.class.getClassLoader());

	private AfterCommit() {
	}

	/** Returns a cache without the decorator of a transaction-aware manager. */
	static Cache unwrap(Cache cache) {
		return (DECORATORS && cache instanceof TransactionAwareCacheDecorator aware) ? aware.getTargetCache() : cache;
	}

	/**
	 * Runs an action after the commit, and not at all after a rollback.
	 * @return false if there is no transaction, so that the caller must act at once
	 */
	static boolean defer(Runnable action) {
		return TRANSACTIONS && Callback.register(action);
	}

	/** This class is loaded only if there is a library for transactions. */
	private record Callback(Runnable action) implements TransactionSynchronization {

		static boolean register(Runnable action) {
			boolean isActive = TransactionSynchronizationManager.isSynchronizationActive()
					&& TransactionSynchronizationManager.isActualTransactionActive();
			if (isActive) {
				TransactionSynchronizationManager.registerSynchronization(new Callback(action));
			}
			return isActive;
		}

		/** If another callback defers an action after the commit, only this is called. */
		@Override
		public void afterCompletion(int status) {
			if (status != STATUS_ROLLED_BACK) {
				this.action.run();
			}
		}

	}

}
