# docs: bundle: gossip
