package billing;

import java.time.Instant;

import org.springframework.stereotype.Component;

@Component
record Invoices(Work work) {

	void insertAllDueBy(Instant time) throws InterruptedException {
		this.work.perform("invoices", time);
	}

}
