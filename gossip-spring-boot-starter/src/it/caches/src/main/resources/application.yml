gossip:
  cache:
    names: prices, acls, users
  transport:
    bind-address: 127.0.0.1
spring:
  cache:
    type: caffeine
