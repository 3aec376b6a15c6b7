package tasks;

// docs: import java.time.Clock; & ClusterScheduled;

// docs: public class Tasks
