# docs: keep-alive-timeout
server.address: 127.0.0.1
server.port: 0
spring.application.name: auction
gossip:
  transport.port: 0
  leave.drain-delay: 0s
  failure-detection.tolerated-pause: 1m
