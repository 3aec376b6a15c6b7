# docs: seeds: localhost
---
# docs: health, gossip, prometheus
---
# docs: readinessState,gossip
---
# docs: balancing: latency
---
# docs: names: prices
---
# docs: http.server.requests, executor
