package orders;

// docs: class PriceMessages
