package demo;

// docs: class ClusterListener
