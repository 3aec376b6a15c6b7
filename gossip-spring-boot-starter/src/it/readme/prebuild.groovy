def copy = new File(basedir, "src/test/java/io/gossip/testing/ChildProcess.java")
copy.parentFile.mkdirs()
copy.bytes = new File(root, "gossip-core/src/testFixtures/java/io/gossip/testing/ChildProcess.java").bytes
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
