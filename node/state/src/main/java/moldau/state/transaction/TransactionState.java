package moldau.state.transaction;

/// The state of a transactional id. The ordinals are the codes in the transaction log.
public enum TransactionState {
    EMPTY("Empty"),
    ONGOING("Ongoing"),
    PREPARE_COMMIT("PrepareCommit"),
    PREPARE_ABORT("PrepareAbort"),
    COMPLETE_COMMIT("CompleteCommit"),
    COMPLETE_ABORT("CompleteAbort"),
    /// Never written today, known from old logs.
    DEAD("Dead"),
    /// As `DEAD`.
    PREPARE_EPOCH_FENCE("PrepareEpochFence");

    private static final TransactionState[] ALL = values();

    private final String shown;

    TransactionState(String shown) {
        this.shown = shown;
    }

    /// @param id one that [TransactionRecords] has let through
    static TransactionState of(byte id) {
        return ALL[id];
    }

    static boolean isKnown(byte id) {
        return id >= 0 && id < ALL.length;
    }

    /// The state of this name as people write it; null if there is none.
    static TransactionState named(String name) {
        for (TransactionState each : ALL) if (each.shown.equals(name)) return each;
        return null;
    }

    byte id() {
        return (byte) ordinal();
    }

    /// Whether the outcome is decided, but the markers are not all written yet.
    boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /// As Kafka's tools show it.
    @Override
    public String toString() {
        return shown;
    }
}
