fixtures = ["ChildProcess", "Postgres"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
