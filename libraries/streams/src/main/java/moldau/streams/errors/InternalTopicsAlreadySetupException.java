package moldau.streams.errors;

/// The internal topics that were to be created already exist.
public class InternalTopicsAlreadySetupException extends StreamsException {
    private static final long serialVersionUID = 1;

    public InternalTopicsAlreadySetupException(String message) {
        super(message);
    }
}
