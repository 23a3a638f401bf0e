package moldau.streams.errors;

/// The instance has stopped, so a retry does not help.
public class StreamsStoppedException extends InvalidStateStoreException {
    private static final long serialVersionUID = 1;

    public StreamsStoppedException(String message) {
        super(message);
    }

    public StreamsStoppedException(String message, Throwable cause) {
        super(message, cause);
    }
}
