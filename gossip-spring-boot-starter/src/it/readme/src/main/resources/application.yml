# docs: seeds:
