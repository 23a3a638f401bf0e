package moldau.streams.errors;

/// The state directory belongs to another instance or task.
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
