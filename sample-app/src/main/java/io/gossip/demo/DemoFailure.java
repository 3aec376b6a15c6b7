package io.gossip.demo;

/** Thrown if a step of the demo fails, for example because it does not happen in time. */
final class DemoFailure extends RuntimeException {

	private static final long serialVersionUID = 1L;

	DemoFailure(String message) {
		super(message);
	}

}
