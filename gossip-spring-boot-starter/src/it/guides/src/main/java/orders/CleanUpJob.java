package orders;

// docs: class CleanUpJob
