package auction;

// docs: import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

// docs: class Bids
