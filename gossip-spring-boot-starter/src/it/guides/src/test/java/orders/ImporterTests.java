package orders;

// docs: import java.util.function.Predicate;

/**
 * Runs the documents' example of a simulated cluster. The build puts each block in place
 * of the {@code // docs:} comment that has its words.
 */
class ImporterTests {

	@Test
	void anotherInstanceTakesOverAfterACrashAndSaysSo() {
		// docs: List<Importer>
	}

	// docs: class Importer

}
