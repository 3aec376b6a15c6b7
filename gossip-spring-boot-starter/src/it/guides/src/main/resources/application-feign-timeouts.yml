# docs: read-timeout: 5s
# docs: openfeign
