# For the nodes of a test that calls TestNode.crash.
gossip:
  failure-detection:
    probe-interval: 500ms
    tolerated-pause: 10s
