# The instances of the soak test. The library runs with its default timeouts.
gossip:
  cluster: soak
  seeds: shop
  cache:
    names: prices
spring:
  cache:
    caffeine:
      spec: recordStats
  main:
    banner-mode: off
  cloud:
    loadbalancer:
      retry:
        enabled: false            # a retry would hide a lost call
      eager-load:
        clients: ${soak.other-service}
  http:
    clients:
      connect-timeout: 5s
      read-timeout: 10s
  task:
    scheduling:
      pool:
        size: 9                   # one thread for each task
management:
  endpoint:
    health:
      show-details: always
