package moldau.streams.errors;

/// The client has not been started: start it, then ask again.
public class StreamsNotStartedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StreamsNotStartedException(String message) {
        super(message);
    }

    public StreamsNotStartedException(String message, Throwable cause) {
        super(message, cause);
    }
}
