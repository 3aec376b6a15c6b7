package tasks;

import java.time.Clock;
import java.time.Duration;
import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.boot.ClusterScheduled;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

// docs: public class Tasks
