spring:
  application:
    name: bank
  jpa:
    open-in-view: false
    hibernate:
      ddl-auto: update
    properties:
      hibernate.cache.region.factory_class: jcache
      hibernate.javax.cache.missing_cache_strategy: create
