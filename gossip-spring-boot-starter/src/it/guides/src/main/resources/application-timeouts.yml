# docs: read-timeout
