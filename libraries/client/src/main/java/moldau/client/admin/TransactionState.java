package moldau.client.admin;

/// The state of a transaction.
public enum TransactionState {
    ONGOING("Ongoing"),
    PREPARE_ABORT("PrepareAbort"),
    PREPARE_COMMIT("PrepareCommit"),
    COMPLETE_ABORT("CompleteAbort"),
    COMPLETE_COMMIT("CompleteCommit"),
    EMPTY("Empty"),
    PREPARE_EPOCH_FENCE("PrepareEpochFence"),
    UNKNOWN("Unknown");

    private final String text;

    TransactionState(String text) {
        this.text = text;
    }

    /// Returns the state with this name in the protocol.
    public static TransactionState parse(String name) {
        for (TransactionState each : values()) if (each.text.equals(name)) return each;
        return UNKNOWN;
    }

    @Override
    public String toString() {
        return text;
    }
}
