package moldau.streams.errors;

/// Tasks could not be assigned to the instances.
public class TaskAssignmentException extends StreamsException {
    private static final long serialVersionUID = 1;

    public TaskAssignmentException(String message) {
        super(message);
    }

    public TaskAssignmentException(String message, Throwable cause) {
        super(message, cause);
    }

    public TaskAssignmentException(Throwable cause) {
        super(cause);
    }
}
