package shop;

// docs: class SharedAclCache
