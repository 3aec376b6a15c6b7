# The settings of a deployment, none of whose variables is set in a test.
spring:
  application.name: orders
  datasource:
    url: ${DATABASE_URL}
    driver-class-name: org.postgresql.Driver
    password: ${DATABASE_PASSWORD}
server:
  address: 127.0.0.1
  port: 8080
management.server.port: 8081
gossip:
  seeds: ${CLUSTER_SEEDS}
  jdbc-seeds.enabled: true
  join.required: true
  node:
    name: orders-${POD_NAME}
    zone: ${POD_ZONE}
    state-directory: ${STATE_DIRECTORY}
  transport.advertise-address: ${POD_IP}
  security.key: ${CLUSTER_KEY}
  ownership.quorum: 2
  cache.names: prices
