spring:
  application:
    name: quotes                  # the service name, under which other members discover this instance
  cache:
    caffeine:
      spec: maximumSize=10000,expireAfterWrite=1h,recordStats
  http:
    clients:
      connect-timeout: 1s         # connections to a host that is down time out instead of being refused
      read-timeout: 5s            # calls to an instance whose requests hang would otherwise wait for ever
  cloud:
    loadbalancer:
      eager-load:
        clients: quotes           # the services that this application calls; required with AOT processing

gossip:
  cluster: sample                 # nodes ignore packets from clusters with another name
  # seeds: host-a,host-b          # existing members to join through; one reachable seed is enough
  # security:
  #   key: ${GOSSIP_KEY}          # required for seeds on other hosts; create it with `openssl rand -base64 32`
  node:
    metadata:
      version: "1"                # visible to all other members
  cache:
    names: greetings              # evictions from these caches are applied on every instance

greeting:                         # defaults of the feature flags, which cluster values override
  word: Hello
  loud: false

# These endpoints reveal the members of the cluster. In production, secure them or move them to a management port.
management:
  endpoints:
    web:
      exposure:
        include: health,gossip,gossipvalues,gossiptargets,metrics,prometheus
  endpoint:
    health:
      show-details: always
