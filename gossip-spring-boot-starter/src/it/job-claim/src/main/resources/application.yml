spring:
  application.name: billing
  lifecycle.timeout-per-shutdown-phase: 1s
gossip:
  transport.port: 0
  ownership.settling-time: 1s
  leave.drain-delay: 0s
