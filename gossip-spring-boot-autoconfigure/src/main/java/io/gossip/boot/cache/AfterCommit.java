package io.gossip.boot.cache;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Runs an action after the commit of the current transaction. If other instances evicted
 * a value before the commit, they could load the old value again.
 */
final class AfterCommit {

	static final boolean TRANSACTIONS = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronizationManager",
			AfterCommit.class.getClassLoader());

	private AfterCommit() {
	}

	/**
	 * Runs an action after the commit. After a rollback, the action does not run. If
	 * there is no transaction, the action runs at once.
	 */
	static void run(Runnable action) {
		if (isDeferred()) {
			Transactions.register(action);
		}
		else {
			action.run();
		}
	}

	/** Returns whether an action would wait for a commit. */
	static boolean isDeferred() {
		return TRANSACTIONS && Transactions.isActive();
	}

	/** This class is loaded only if there is a library for transactions. */
	private static final class Transactions {

		static boolean isActive() {
			return TransactionSynchronizationManager.isSynchronizationActive()
					&& TransactionSynchronizationManager.isActualTransactionActive();
		}

		static void register(Runnable action) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				// Another callback may run this class after the commit. Spring then calls
				// only afterCompletion.
				@Override
				public void afterCompletion(int status) {
					if (status != STATUS_ROLLED_BACK) {
						action.run();
					}
				}

			});
		}

	}

}
