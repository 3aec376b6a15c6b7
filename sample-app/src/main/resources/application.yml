# An ordinary service that is a member of a cluster. On one host, it needs no gossip setting at all
# except for the seeds. The others below are examples, with their defaults.

spring:
  application:
    name: quotes                  # the others call this service by this name
  cache:
    caffeine:
      spec: maximumSize=10000,expireAfterWrite=1h,recordStats
  http:
    clients:
      connect-timeout: 1s         # a host that is down does not refuse connections, they time out
  cloud:
    loadbalancer:
      eager-load:
        clients: quotes           # the services that this one calls; needed for ahead-of-time processing

gossip:
  cluster: sample                 # nodes ignore packets of other clusters (default: "default")
  # seeds: host-a,host-b          # members to join through; one that answers is enough
  node:
    # name: node-1                # unique in the cluster, stable over restarts
    # zone: zone-a                # failure domain, such as an availability zone
    metadata:
      version: "1"                # published to all other members
  transport:
    bind-address: 0.0.0.0         # 127.0.0.1 keeps the node on this host
    # port: 7946                  # UDP and TCP (default: the first free port from 7946 to 7955)
    # advertise-address: 10.0.0.7 # if others cannot reach the detected address
  failure-detection:
    probe-interval: 1s            # a shorter interval detects crashes sooner and sends more packets
    tolerated-pause: 2s           # a member may pause this long (garbage collection, VM migration)
  cache:
    names: greetings              # what one instance evicts from this cache, all evict
  leave:
    timeout: 5s                   # how long a shutdown waits until other members have answered
    drain-delay: 2s               # how long it keeps serving once others know that it is stopping

greeting:                         # the defaults of the feature flags, which cluster values override
  word: Hello
  loud: false

management:
  endpoints:
    web:
      exposure:
        include: health,gossip,gossipvalues,gossiptargets,metrics,prometheus,serviceregistry
  endpoint:
    health:
      show-details: always        # everybody may see the details of the sample
