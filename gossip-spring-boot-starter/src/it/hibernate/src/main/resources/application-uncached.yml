# docs: use_second_level_cache
