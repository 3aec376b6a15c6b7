package refresh;

// docs: class RefreshBridge
