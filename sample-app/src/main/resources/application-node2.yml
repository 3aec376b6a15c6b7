# Runs node 2 of a three-node cluster on the loopback interface: --spring.profiles.active=node2

server:
  address: 127.0.0.1
  port: 8082

gossip:
  seeds: 127.0.0.1:7946,127.0.0.1:7947,127.0.0.1:7948
  node:
    name: node-2
  transport:
    bind-address: 127.0.0.1
    advertise-address: 127.0.0.1
    port: 7947

# Short log lines, so that three terminals fit on one screen.
spring:
  main:
    banner-mode: "off"
logging:
  pattern:
    console: "%clr(%d{HH:mm:ss.SSS}){faint} %clr(%5p) %m%n%wEx"

# Lets you change feature flags over HTTP without authentication, which is acceptable only on the loopback interface.
management:
  endpoint:
    gossipvalues:
      access: unrestricted
