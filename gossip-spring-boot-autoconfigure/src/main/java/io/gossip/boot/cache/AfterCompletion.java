package io.gossip.boot.cache;

import java.util.List;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;

/**
 * Defers actions until the transaction of the thread has ended. If other instances
 * evicted a value before the commit, they could load the old value again. A rollback does
 * not prove that nothing has changed, because the change may have had a transaction of
 * its own, or none. A rollback to a savepoint counts as one, so an action may run twice.
 */
final class AfterCompletion {

	static final boolean TRANSACTIONS = ClassUtils.isPresent("org.springframework.transaction.TransactionManager",
			AfterCompletion.class.getClassLoader());

	private static final boolean DECORATORS = TRANSACTIONS
			&& ClassUtils.isPresent("org.springframework.cache.transaction.TransactionAwareCacheManagerProxy",
					AfterCompletion.class.getClassLoader());

	private AfterCompletion() {
	}

	/** Returns a cache without the decorator of a transaction-aware manager. */
	static Cache unwrap(Cache cache) {
		return (DECORATORS && cache instanceof TransactionAwareCacheDecorator aware) ? aware.getTargetCache() : cache;
	}

	/**
	 * Runs an action when the transaction ends, however it ends.
	 * @return false if there is no transaction, so that the caller must act at once
	 */
	static boolean defer(Runnable action) {
		return defer(action, action);
	}

	/** Like {@link #defer(Runnable)}, but the outcome selects one of two actions. */
	static boolean defer(Runnable ifCommitted, Runnable otherwise) {
		return TRANSACTIONS && Callback.register(ifCommitted, otherwise);
	}

	static boolean isActive() {
		return TRANSACTIONS && Callback.isActive();
	}

	/** Returns whether this thread has a transaction that is not read-only. */
	static boolean isWriting() {
		return isActive() && !Callback.isReadOnly();
	}

	/** This class is loaded only if there is a library for transactions. */
	private static final class Callback implements TransactionSynchronization {

		private final Runnable ifCommitted;

		private final Runnable otherwise;

		private boolean isRolledBack;

		private Callback(Runnable ifCommitted, Runnable otherwise) {
			this.ifCommitted = ifCommitted;
			this.otherwise = otherwise;
		}

		static boolean isActive() {
			return TransactionSynchronizationManager.isSynchronizationActive()
					&& TransactionSynchronizationManager.isActualTransactionActive();
		}

		static boolean isReadOnly() {
			return TransactionSynchronizationManager.isCurrentTransactionReadOnly();
		}

		static boolean register(Runnable ifCommitted, Runnable otherwise) {
			boolean isActive = isActive();
			if (isActive) {
				TransactionSynchronizationManager.registerSynchronization(new Callback(ifCommitted, otherwise));
			}
			return isActive;
		}

		/**
		 * Acts at once, because the rest of the transaction must not read what was rolled
		 * back, and again at the end, because the change may precede the savepoint.
		 */
		@Override
		public void savepointRollback(Object savepoint) {
			if (!this.isRolledBack) {
				this.isRolledBack = true;
				// This logs an exception, which must not prevent the rollback.
				TransactionSynchronizationUtils.invokeAfterCompletion(List.of(this), STATUS_ROLLED_BACK);
			}
		}

		/** If another callback defers an action after the commit, only this is called. */
		@Override
		public void afterCompletion(int status) {
			((status == STATUS_COMMITTED && !this.isRolledBack) ? this.ifCommitted : this.otherwise).run();
		}

	}

}
