package moldau.streams.errors;

/// The task belongs to another member now. Handled by the library: the thread joins again.
public class TaskMigratedException extends StreamsException {
    private static final long serialVersionUID = 1;

    public TaskMigratedException(String message) {
        super(message);
    }

    public TaskMigratedException(String message, Throwable cause) {
        super(message, cause);
    }
}
