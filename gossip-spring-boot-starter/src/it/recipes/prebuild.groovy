// The service that the tests run on Spring Boot 4 has the same source as the one on Spring Boot 3.5.
["gossip-spring-boot-starter/src/it/spring-boot-3/src/main/java/shop/ShopApplication.java": "src/main/java/shop",
 "gossip-core/src/testFixtures/java/io/gossip/testing/ChildProcess.java": "src/test/java/io/gossip/testing"].each { path, folder ->
	def source = new File(root, path)
	def copy = new File(basedir, "${folder}/${source.name}")
	copy.parentFile.mkdirs()
	copy.bytes = source.bytes
}
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
