package chat;

// docs: class WebSocketRelay
