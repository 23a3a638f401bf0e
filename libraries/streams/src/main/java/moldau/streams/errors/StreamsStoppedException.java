package moldau.streams.errors;

/// The client is stopped: asking again does not help.
public class StreamsStoppedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StreamsStoppedException(String message) {
        super(message);
    }

    public StreamsStoppedException(String message, Throwable cause) {
        super(message, cause);
    }
}
