package moldau.streams.errors;

/// Internal topics that were to be made exist already.
public class InternalTopicsAlreadySetupException extends StreamsException {
    private static final long serialVersionUID = 1;

    public InternalTopicsAlreadySetupException(String message) {
        super(message);
    }
}
