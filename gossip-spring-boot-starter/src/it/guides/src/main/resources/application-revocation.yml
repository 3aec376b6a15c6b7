# docs: when-unconfirmed: serve
