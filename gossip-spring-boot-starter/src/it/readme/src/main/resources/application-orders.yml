# A reader appends the second block to the first.
# docs: seeds:
# docs: names: prices
