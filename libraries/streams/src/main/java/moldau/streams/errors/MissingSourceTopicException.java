package moldau.streams.errors;

/// A topic the application reads does not exist.
public class MissingSourceTopicException extends StreamsException {
    private static final long serialVersionUID = 1;

    public MissingSourceTopicException(String message) {
        super(message);
    }
}
