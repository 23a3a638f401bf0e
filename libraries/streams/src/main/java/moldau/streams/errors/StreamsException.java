package moldau.streams.errors;

import java.util.Optional;
import moldau.client.common.KafkaException;
import moldau.streams.processor.TaskId;

/// The superclass of the exceptions that Streams throws.
public class StreamsException extends KafkaException {
    private static final long serialVersionUID = 1;

    private TaskId taskId;

    public StreamsException(String message) {
        super(message);
    }

    public StreamsException(String message, TaskId taskId) {
        super(message);
        this.taskId = taskId;
    }

    public StreamsException(String message, Throwable throwable) {
        super(message, throwable);
    }

    public StreamsException(String message, Throwable throwable, TaskId taskId) {
        super(message, throwable);
        this.taskId = taskId;
    }

    public StreamsException(Throwable throwable) {
        super(throwable);
    }

    public StreamsException(Throwable throwable, TaskId taskId) {
        super(throwable);
        this.taskId = taskId;
    }

    /// Returns the task in which the error occurred, if there is one.
    public Optional<TaskId> taskId() {
        return Optional.ofNullable(taskId);
    }

    public void setTaskId(TaskId taskId) {
        this.taskId = taskId;
    }
}
