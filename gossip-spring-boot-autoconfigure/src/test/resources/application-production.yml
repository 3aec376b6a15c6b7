gossip:
  cluster: production
  seeds:
    - 127.0.0.1:4
    - file:target/no-such-seeds
  node:
    name: production-1
    state-directory: target/state-of-production
  values:
    store: jdbc
  transport:
    port: 7999
    advertise-address: ${pod-address}
    advertise-port: 7999
  security:
    key: ${cluster-secret}
    accept-plaintext: true
