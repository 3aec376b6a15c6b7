# docs: include: health,gossip,gossipvalues
