gossip:
  cache:
    names: prices
    managers: local
