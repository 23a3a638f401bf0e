package moldau.client.engine.producer;

/// A transaction's failure inside the engine. Each public API converts it to its own exceptions.
public final class TransactionFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isEarlier;
    private final boolean isFatal;

    TransactionFailure(RuntimeException why, boolean isEarlier, boolean isFatal) {
        super(why.getMessage(), why, false, false);
        this.isEarlier = isEarlier;
        this.isFatal = isFatal;
    }

    public RuntimeException why() {
        return (RuntimeException) getCause();
    }

    /// Returns whether the transaction had already failed before the call that throws this.
    public boolean isEarlier() {
        return isEarlier;
    }

    /// Whether an abort does not help.
    public boolean isFatal() {
        return isFatal;
    }
}
