gossip:
  cache:
    names: prices, offers
    managers: local
# docs: redis:
