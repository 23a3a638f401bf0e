package moldau.streams.errors;

/// A rebalance is in progress. Try again in a moment.
public class StreamsRebalancingException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StreamsRebalancingException(String message) {
        super(message);
    }

    public StreamsRebalancingException(String message, Throwable cause) {
        super(message, cause);
    }
}
