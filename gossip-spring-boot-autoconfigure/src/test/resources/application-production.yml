gossip:
  cluster: production
  seeds:
    - 127.0.0.1:4
    - file:target/no-such-seeds
  node:
    name: production-1
    state-directory: target/state-of-production
  transport:
    port: 7999
    advertise-address: 192.0.2.1
  security:
    key: ${cluster-secret}
    accept-plaintext: true
