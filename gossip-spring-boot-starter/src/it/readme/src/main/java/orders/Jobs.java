package orders;

import java.util.concurrent.locks.Lock;

import io.gossip.OwnerChanged;
import io.gossip.Ownership;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Code blocks of the documents about owners. The build puts each block in place of the
 * {@code // docs:} comment that has its words. This class is not a bean, because the
 * tests have no database for the locks, so the build only compiles it.
 */
class Jobs {

	private final Ownership ownership;

	private final Lifecycle importer;

	private final Billing billing;

	private final LockRegistry<?> registry;

	Jobs(Ownership ownership, Lifecycle importer, Billing billing, LockRegistry<?> registry) {
		this.ownership = ownership;
		this.importer = importer;
		this.billing = billing;
		this.registry = registry;
	}

	// docs: void processShards()

	private void process(int shard) {
	}

	// docs: this.ownership.watch(

	// docs: void bill()

	void billWithLockRegistry() {
		// docs: this.registry.obtain(
	}

}
