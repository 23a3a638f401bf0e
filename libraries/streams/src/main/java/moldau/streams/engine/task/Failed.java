package moldau.streams.engine.task;

import moldau.streams.errors.StreamsException;

/// An error that a handler has seen, or that none is asked about: it ends the task's work.
public final class Failed extends StreamsException {
    private static final long serialVersionUID = 1;

    Failed(String message, Throwable cause) {
        super(message, cause);
    }
}
