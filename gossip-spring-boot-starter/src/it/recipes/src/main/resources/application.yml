# docs: busrefresh
