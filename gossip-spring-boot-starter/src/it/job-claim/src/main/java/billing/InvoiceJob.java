package billing;

import java.time.Instant;

import io.gossip.boot.ClusterScheduled;

import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

// docs: class InvoiceJob
