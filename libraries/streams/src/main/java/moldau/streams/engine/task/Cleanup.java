package moldau.streams.engine.task;

import moldau.streams.errors.StreamsException;

/// Runs all steps of a cleanup even if some throw, and collects the failures. It catches `Throwable`, because
/// application code may throw errors and undeclared checked exceptions.
public final class Cleanup {
    private Throwable first;

    public Cleanup() {}

    /// @param cause the failure that triggered the cleanup; further failures are added to it as suppressed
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
