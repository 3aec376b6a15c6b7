# docs: preset: wan
