package moldau.streams.errors;

/// A text is not a valid task id.
public class TaskIdFormatException extends StreamsException {
    private static final long serialVersionUID = 1;

    public TaskIdFormatException(String message) {
        super(message);
    }

    public TaskIdFormatException(String message, Throwable cause) {
        super(message, cause);
    }

    public TaskIdFormatException(Throwable cause) {
        super(cause);
    }
}
