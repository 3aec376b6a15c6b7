# docs: shop-1.internal
