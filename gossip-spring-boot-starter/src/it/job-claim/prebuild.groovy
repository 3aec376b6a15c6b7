fixtures = ["ChildProcess", "Postgres"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))

// The tests cannot wait for the guide's times of day, timeouts and delays.
def replace = { name, pattern, replacement ->
	def source = new File(basedir, "src/main/java/billing/${name}.java")
	assert source.text =~ pattern
	source.text = source.text.replaceAll(pattern) { replacement }
}
replace("Jobs", /cron = "[^"]+"/, 'cron = "${cron}"')
replace("InvoiceJob", /cron = "[^"]+"/, 'cron = "${retried.cron:-}", timeout = "${retried.timeout:1h}"')
replace("InvoiceJob", /"30s"/, '"100ms"')
replace("Sweeps", /"10m"/, '"3s"')
replace("Sweeps", /timeout = 600/, 'timeout = 3')
return true
