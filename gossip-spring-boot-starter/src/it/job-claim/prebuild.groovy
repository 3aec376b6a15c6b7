fixtures = ["ChildProcess", "Postgres"]
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))

// The tests cannot wait until the guide's times of day.
def jobs = new File(basedir, "src/main/java/billing/Jobs.java")
jobs.text = jobs.text.replaceAll(/cron = "[^"]+"/) { 'cron = "${cron}"' }
return true
