package orders;

// docs: import java.util.concurrent.ArrayBlockingQueue;

// docs: class FlagHistory
