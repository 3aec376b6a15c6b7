fixtures = ["ChildProcess", "Eventually", "Lab", "SlowMachine"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
