package orders;

import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

/**
 * The job that the documents protect with a lock. The build puts their code block in
 * place of the {@code // docs:} comment.
 */
class Billing {

	// docs: @SchedulerLock

}
