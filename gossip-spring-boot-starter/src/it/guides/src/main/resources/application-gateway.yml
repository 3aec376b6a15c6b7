# HungInstanceIT runs this block in a real gateway.
# docs: response-timeout
