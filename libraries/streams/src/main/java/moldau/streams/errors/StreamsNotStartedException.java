package moldau.streams.errors;

/// The instance has not been started. Start it, and try again.
public class StreamsNotStartedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StreamsNotStartedException(String message) {
        super(message);
    }

    public StreamsNotStartedException(String message, Throwable cause) {
        super(message, cause);
    }
}
