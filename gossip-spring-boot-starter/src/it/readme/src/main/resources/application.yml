# docs: seeds: localhost
---
# docs: show-details
---
# docs: readinessState,gossip
---
# docs: balancing: latency
---
# docs: names: prices
---
# docs: http.server.requests, executor
