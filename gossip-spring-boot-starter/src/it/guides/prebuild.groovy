new File(basedir, "cluster.yaml").bytes = new File(root, "sample-app/kubernetes/cluster.yaml").bytes
evaluate(new File(root, "gossip-spring-boot-starter/src/it/code-blocks.groovy"))
