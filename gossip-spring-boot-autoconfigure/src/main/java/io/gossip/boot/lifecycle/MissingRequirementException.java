package io.gossip.boot.lifecycle;

import io.gossip.Internal;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Ends the start of an application that lacks something which gossip needs.
 *
 * @hidden
 */
@Internal
public final class MissingRequirementException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String action;

	public MissingRequirementException(String problem, String action) {
		super(problem + " " + action);
		this.problem = problem;
		this.action = action;
	}

	/** Shows the exception without a stack trace. */
	static final class Analyzer extends AbstractFailureAnalyzer<MissingRequirementException> {

		@Override
		protected FailureAnalysis analyze(Throwable rootFailure, MissingRequirementException cause) {
			return new FailureAnalysis(cause.problem, cause.action, cause);
		}

	}

}
