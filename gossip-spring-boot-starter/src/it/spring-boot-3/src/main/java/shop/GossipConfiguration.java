package shop;

// docs: class GossipConfiguration
