gossip.node.name: ${pod-name}
