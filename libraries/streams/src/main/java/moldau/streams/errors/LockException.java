package moldau.streams.errors;

/// Another instance or task has locked the state directory.
public class LockException extends StreamsException {
    private static final long serialVersionUID = 1;

    public LockException(String message) {
        super(message);
    }

    public LockException(String message, Throwable cause) {
        super(message, cause);
    }

    public LockException(Throwable cause) {
        super(cause);
    }
}
