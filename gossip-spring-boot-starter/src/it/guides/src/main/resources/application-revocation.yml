# docs: store: jdbc
