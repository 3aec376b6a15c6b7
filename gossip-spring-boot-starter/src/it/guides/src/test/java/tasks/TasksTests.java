package tasks;

// docs: import java.time.InstantSource;

// docs: class TasksTests
