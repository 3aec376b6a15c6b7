def source = new File(root, "gossip-spring-boot-starter/src/it/recipes/src/test/java/support/Instances.java")
def copy = new File(basedir, "src/test/java/support/${source.name}")
copy.parentFile.mkdirs()
copy.bytes = source.bytes
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
