def copy = new File(basedir, "src/test/java/support/Instances.java")
copy.parentFile.mkdirs()
copy.bytes = new File(root, "gossip-spring-boot-starter/src/it/recipes/src/test/java/support/Instances.java").bytes
fixtures = ["ChildProcess"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
