package io.gossip.internal.feature.values;

/** The places in which a node may save the cluster values. */
enum StoreKind {

	/** The file of all instances that share a state directory. */
	SHARED_FILE,

	/** A file in {@code ~/.gossip}, which nobody has asked for. */
	HOME_FILE,

	DATABASE

}
