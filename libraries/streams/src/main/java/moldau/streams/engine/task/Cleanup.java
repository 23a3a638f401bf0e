package moldau.streams.engine.task;

import moldau.streams.errors.StreamsException;

/// Steps of closing, all of which are taken whatever one of them throws. They call the program's code, which may throw
/// errors and undeclared checked exceptions, too.
public final class Cleanup {
    private Throwable first;

    public Cleanup() {}

    /// @param cause why things are closed; what fails is added to it
    public Cleanup(Throwable cause) {
        this.first = cause;
    }

    public void run(Runnable step) {
        try {
            step.run();
        } catch (Throwable failure) {
            if (first == null) first = failure;
            else if (first != failure) first.addSuppressed(failure);
        }
    }

    public boolean hasFailed() {
        return first != null;
    }

    /// Throws what failed first, if anything did.
    public void rethrow() {
        switch (first) {
            case null -> { }
            case Error error -> throw error;
            case RuntimeException unchecked -> throw unchecked;
            default -> throw new StreamsException(first.getMessage(), first);
        }
    }
}
