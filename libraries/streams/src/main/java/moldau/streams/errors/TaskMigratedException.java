package moldau.streams.errors;

/// The task now belongs to another member. The library handles this by rejoining the group.
public class TaskMigratedException extends StreamsException {
    private static final long serialVersionUID = 1;

    public TaskMigratedException(String message) {
        super(message);
    }

    public TaskMigratedException(String message, Throwable cause) {
        super(message, cause);
    }
}
