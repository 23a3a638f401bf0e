package moldau.streams.errors;

/// An internal topic exists, but not with the settings it needs.
public class MisconfiguredInternalTopicException extends StreamsException {
    private static final long serialVersionUID = 1;

    public MisconfiguredInternalTopicException(String message) {
        super(message);
    }
}
