# docs: tolerated-pause: 10s
