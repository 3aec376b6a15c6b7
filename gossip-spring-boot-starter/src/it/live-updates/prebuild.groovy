fixtures = ["ChildProcess", "Postgres"]
borrowed = ["<classifier>simulator"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))

// The timer would hide a listener that does not catch up, so the test chooses it.
def source = new File(basedir, "src/main/java/auction/BidStream.java")
assert source.text.contains('"10s"')
source.text = source.text.replace('"10s"', '"${catch-up:1h}"')

// A simulation is not thread-safe, so the test saves the shards itself.
source = new File(basedir, "src/main/java/devices/Shards.java")
assert source.text.contains('"10s"')
source.text = source.text.replace('"10s"', '"10s", initialDelayString = "1d"')
return true
