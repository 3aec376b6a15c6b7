fixtures = ["ChildProcess", "Eventually", "Lab"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
