# docs: names: prices
