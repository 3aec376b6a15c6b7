# docs: initialize-schema
# docs: spring.cache.type
