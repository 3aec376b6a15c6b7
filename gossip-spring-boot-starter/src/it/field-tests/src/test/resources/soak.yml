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
        size: 17                  # one thread for each task
server:
  tomcat:
    threads:
      max: 10                     # as many as at the start, so that a hang adds none
management:
  endpoint:
    health:
      show-details: always
