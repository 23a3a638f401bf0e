package moldau.streams.errors;

/// A store could not be opened, read or written.
public class ProcessorStateException extends StreamsException {
    private static final long serialVersionUID = 1;

    public ProcessorStateException(String message) {
        super(message);
    }

    public ProcessorStateException(String message, Throwable cause) {
        super(message, cause);
    }

    public ProcessorStateException(Throwable cause) {
        super(cause);
    }
}
