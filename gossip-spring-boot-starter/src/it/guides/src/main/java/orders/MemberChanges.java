package orders;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class MemberChanges {

	private final Logger logger = LoggerFactory.getLogger(MemberChanges.class);

	// docs: void logChange

}
