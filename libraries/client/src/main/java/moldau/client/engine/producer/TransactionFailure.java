package moldau.client.engine.producer;

/// Why a transaction cannot go on, on its way from the engine to a face, which throws what its programs expect.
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

    /// Whether it had happened before the call that is refused for it.
    public boolean isEarlier() {
        return isEarlier;
    }

    /// Whether an abort does not help.
    public boolean isFatal() {
        return isFatal;
    }
}
