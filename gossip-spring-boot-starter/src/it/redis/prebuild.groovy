["gossip-spring-boot-starter/src/it/recipes/src/test/java": "support/Instances.java",
		"gossip-core/src/testFixtures/java": "io/gossip/testing/ChildProcess.java"].each { folder, name ->
	def copy = new File(basedir, "src/test/java/${name}")
	copy.parentFile.mkdirs()
	copy.bytes = new File(root, "${folder}/${name}").bytes
}
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
