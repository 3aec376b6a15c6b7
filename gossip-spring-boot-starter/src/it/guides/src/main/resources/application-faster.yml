# docs: silent members are suspected sooner
