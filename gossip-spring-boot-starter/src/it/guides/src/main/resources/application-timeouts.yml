# docs: read-timeout: 5s
