# docs: cluster: shop-production
