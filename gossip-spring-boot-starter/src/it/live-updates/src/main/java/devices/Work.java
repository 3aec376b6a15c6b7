package devices;

import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** The work of a request, which also writes or is refused if the device's name says so. */
@RestControllerAdvice
class Work {

	private static volatile JdbcClient jdbc;

	Work(JdbcClient jdbc) {
		Work.jdbc = jdbc;
	}

	static long count(State state, String device) {
		if (device.startsWith("writing-")) {
			System.out.println("Writing for " + device + ";");
			jdbc.sql("INSERT INTO readings VALUES (?)").param(device).update();
		}
		long count = state.counts().merge(device, 1L, Long::sum);
		if (device.startsWith("refused-")) {
			throw new Refusal(Integer.parseInt(device.substring("refused-".length())), count);
		}
		return count;
	}

	@ExceptionHandler
	ResponseEntity<String> databaseDown(DataAccessException ex) {
		return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE).body("The database is down");
	}

	@ExceptionHandler
	ResponseEntity<String> refused(Refusal refusal) {
		return ResponseEntity.status(refusal.status).body(refusal.getMessage());
	}

	private static final class Refusal extends RuntimeException {

		private final int status;

		Refusal(int status, long count) {
			super("Refusal " + count);
			this.status = status;
		}

	}

}
