// The service that the tests run on Spring Boot 4 has the same source as the one on Spring Boot 3.5.
def source = "src/main/java/shop/ShopApplication.java"
def copy = new File(basedir, source)
copy.parentFile.mkdirs()
copy.bytes = new File(root, "gossip-spring-boot-starter/src/it/spring-boot-3/${source}").bytes
fixtures = ["ChildProcess"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
