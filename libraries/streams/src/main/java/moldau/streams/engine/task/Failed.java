package moldau.streams.engine.task;

import moldau.streams.errors.StreamsException;

/// A fatal task failure that bypasses the exception handlers, because one has already seen it or none may skip it.
public final class Failed extends StreamsException {
    private static final long serialVersionUID = 1;

    Failed(String message, Throwable cause) {
        super(message, cause);
    }
}
