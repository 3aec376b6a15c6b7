# docs: key: ${cluster-secret}
