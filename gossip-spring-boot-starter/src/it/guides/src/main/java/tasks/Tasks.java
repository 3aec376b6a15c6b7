package tasks;

// docs: import java.time.Clock;

// docs: public class Tasks
