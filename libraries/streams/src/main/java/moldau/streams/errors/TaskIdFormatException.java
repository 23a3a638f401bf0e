package moldau.streams.errors;

/// A text names no task.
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
