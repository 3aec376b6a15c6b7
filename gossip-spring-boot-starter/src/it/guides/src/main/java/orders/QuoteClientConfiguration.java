package orders;

// docs: class QuoteClientConfiguration
