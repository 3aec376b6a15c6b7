package io.gossip.boot.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Ends the start of an application that lacks something which gossip needs. */
final class MissingRequirementException extends IllegalStateException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String action;

	MissingRequirementException(String problem, String action) {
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
