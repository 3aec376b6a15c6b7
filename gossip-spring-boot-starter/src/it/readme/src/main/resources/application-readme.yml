# docs: orders-1.internal
