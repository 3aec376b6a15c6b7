# Alerts for gossip clusters. The rules assume one Prometheus job per cluster. Validate changes with `promtool check rules`.
groups:
  - name: gossip
    rules:
      - alert: GossipViewsDiffer
        # Every restart changes the view, so a hash counts only after it has been stable for a minute.
        expr: count by (job) (count_values by (job) ("view", gossip_view_hash == gossip_view_hash offset 1m)) > 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "The nodes of {{ $labels.job }} have {{ $value }} different views"
          description: "For two minutes, not all nodes saw the same members. Open /actuator/gossip of one of them in a browser, or ask for /actuator/gossip/{member}?compare=true, which also names suspicions. The cluster may be partitioned."

      - alert: GossipMembersMissing
        expr: min by (job) (gossip_members{state="alive"}) < 0.5 * max by (job) (gossip_members{state="alive"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A node of {{ $labels.job }} sees less than half of the members that another one sees"
          description: "The cluster is partitioned, or the nodes have seeds of different clusters."

      - alert: GossipManyMembersLost
        expr: max by (job) (gossip_members{state="alive"}) < 0.6 * max by (job) (max_over_time(gossip_members{state="alive"}[10m])) and max by (job) (increase(gossip_failures_total[10m])) > 0.35 * max by (job) (max_over_time(gossip_members{state="alive"}[10m]))
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "No node of {{ $labels.job }} sees more than {{ $value }} members"
          description: "Within ten minutes, more than two of five members have failed, or the cluster was cut into parts. /actuator/gossip names the failed members."

      - alert: GossipNodeEnded
        expr: max by (instance, job, phase) (gossip_phase{phase=~"broken|conflict"}) > 0
        labels:
          severity: critical
        annotations:
          summary: "The gossip node of {{ $labels.instance }} has stopped"
          description: "Its phase is {{ $labels.phase }}: broken is an internal error, conflict is another live node with the same name. The members that it shows are out of date. /actuator/health has the reason."

      - alert: GossipFailures
        expr: avg by (job) (increase(gossip_failures_total[10m])) > 2
        labels:
          severity: warning
        annotations:
          summary: "Members of {{ $labels.job }} failed"
          description: "Every node counts a failure once, so the average is the number of members that failed within ten minutes. /actuator/gossip names them."

      - alert: GossipFalseAlarms
        expr: sum by (job) (rate(gossip_suspicions_refuted_total[10m])) > 0.5 * sum by (job) (rate(gossip_suspicions_total[10m])) and sum by (job) (increase(gossip_suspicions_total[10m])) > 10
        for: 10m
        labels:
          severity: info
        annotations:
          summary: "Most suspicions in {{ $labels.job }} are false"
          description: "The suspected members refuted them. Packets are lost, or processes pause for longer than the probe timeout."

      - alert: GossipFalseFailures
        expr: avg by (job) (increase(gossip_failures_refuted_total[10m])) > 1
        labels:
          severity: warning
        annotations:
          summary: "Members of {{ $labels.job }} were declared failed, but had not crashed"
          description: "They came back without a restart. The network was partitioned, or they paused for longer than gossip.failure-detection.tolerated-pause."

      - alert: GossipNodeUnwell
        expr: max_over_time(gossip_local_health[5m]) >= 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has a bad local health score"
          description: "It misses answers that other nodes receive. Check its CPU, its garbage collection and its network."

      - alert: GossipZoneUnreachable
        expr: max by (job) (gossip_zones_unreachable) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "A zone of {{ $labels.job }} is unreachable"
          description: "No member of the zone answers. /actuator/gossip names it. Its members get no load-balanced calls."

      - alert: GossipSentinelDiverges
        expr: max by (job) (gossip_sentinels_divergent) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A sentinel of {{ $labels.job }} has another view or has sent nothing"
          description: "/actuator/gossip names the sentinel, and /actuator/gossip/{member}?compare=true says what differs."

      - alert: GossipIdentityConflict
        expr: increase(gossip_identity_conflicts_total[10m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has the name of another live node"
          description: "Give each node a gossip.node.name of its own."

      - alert: GossipForeignPackets
        expr: sum by (job) (rate(gossip_drops_total{reason="wrong-cluster"}[10m])) > 1
        for: 10m
        labels:
          severity: info
        annotations:
          summary: "Nodes of another cluster send packets to {{ $labels.job }}"
          description: "An IP address was reused, or the seeds of those nodes are members of this cluster. Check gossip.cluster and gossip.seeds."

      - alert: GossipListenersSlow
        expr: increase(gossip_events_coalesced_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "Membership listeners of {{ $labels.instance }} are too slow"
          description: "Events about the same member are merged. Let the listeners hand long work to another thread."

      - alert: GossipUpdatesDelayed
        expr: max by (job) (gossip_rumors_oldest_seconds) > 60
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Membership updates wait for more than a minute in {{ $labels.job }}"
          description: "There are more updates than gossip.advanced.dissemination.max-traffic-per-second allows. Look for members that change their metadata all the time."

      - alert: GossipNoSeedAnswers
        expr: increase(gossip_join_attempts_total[10m]) > 3 and on (job, instance) gossip_members{state="alive"} <= 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "No seed answers {{ $labels.instance }}"
          description: "It is alone and keeps trying. Check gossip.seeds, gossip.cluster, and that UDP and TCP pass between the hosts."

      - alert: GossipStateNotKept
        expr: increase(gossip_drops_total{reason="state-write-failed"}[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot write to its state directory"
          description: "Check the free space and the permissions of gossip.node.state-directory. After a restart, the node learns its version numbers from the others instead."

      - alert: GossipListenerErrors
        expr: increase(gossip_listener_errors_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A gossip listener of {{ $labels.instance }} throws exceptions"
          description: "The log has the stack trace, under the class of the listener."

      - alert: GossipMessagesLost
        expr: sum by (instance, job) (increase(gossip_drops_total{reason=~"message-queue-full|message-rate-limit|message-stale"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} loses broadcasts or direct messages"
          description: "Its listeners are too slow, it sends more than gossip.advanced.limits.max-broadcasts-per-second, or broadcasts arrive too late."

      - alert: GossipLimitReached
        expr: sum by (instance, job, reason) (increase(gossip_drops_total{reason=~"members-limit|tombstones-limit|suspicions-limit|zones-limit"}[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "A table of {{ $labels.instance }} is full: {{ $labels.reason }}"
          description: "The cluster is larger than gossip.advanced.limits allow, or a faulty node reports members that do not exist. This node may not see new members."

      - alert: GossipSendFailures
        expr: sum by (instance, job) (increase(gossip_drops_total{reason=~"send-failed|send-queue-full"}[5m])) > 50
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot send"
          description: "The network refuses its datagrams or takes them too slowly. Check routes, firewalls and socket buffers."

      - alert: GossipStalls
        expr: increase(gossip_stall_seconds_sum[10m]) > 10
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} pauses"
          description: "It paused for more than ten seconds within ten minutes. Check garbage collection, CPU limits and VM migrations."

      - alert: GossipUpdatesSlow
        expr: max by (job) (gossip_convergence_seconds_max) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Membership updates take more than ten seconds in {{ $labels.job }}"
          description: "Packets are lost, the network was partitioned, or the traffic limits are too low for the rate of changes."

      - alert: GossipRevocationsUnconfirmed
        expr: sum by (job) (gossip_revocation_unconfirmed) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} instances of {{ $labels.job }} cannot read the revocations"
          description: "The revocation store does not answer them. If gossip.revocation.when-unconfirmed is refuse, they answer 503. The library's page about revocations says what to do."

      - alert: GossipRevocationsLost
        expr: max by (job) (gossip_revocation_lost) > 0
        labels:
          severity: critical
        annotations:
          summary: "The revocation store of {{ $labels.job }} has forgotten {{ $value }} revocations"
          description: "Perhaps an old backup was restored. The log and /actuator/revocations name the nodes. They serve again until somebody revokes them again."
