package orders;

// docs: class FailureListener
