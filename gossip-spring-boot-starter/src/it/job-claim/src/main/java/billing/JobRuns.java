package billing;

// docs: import org.springframework.transaction.annotation.Propagation;

// docs: class JobRuns
