# docs: seeds: localhost
