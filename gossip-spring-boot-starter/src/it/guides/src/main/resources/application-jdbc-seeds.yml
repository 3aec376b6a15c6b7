# docs: jdbc-seeds:
