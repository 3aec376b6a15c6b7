fixtures = ["ChildProcess", "Postgres"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))

// The timer would hide a listener that does not catch up, so the test chooses it.
def source = new File(basedir, "src/main/java/auction/BidStream.java")
assert source.text.contains('"10s"')
source.text = source.text.replace('"10s"', '"${catch-up:1h}"')
return true
