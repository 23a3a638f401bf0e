package moldau.broker.partition;

/// Hears that there is news of a partition. It may leave from within the call, and others may.
@FunctionalInterface
public interface News {
    void news();

    /// Something has changed that the next fetch must see, but that need not wake one that waits: the log's start, a
    /// truncation, the ISR or a setting. Nobody may leave from within this call.
    default void changed() {}
}
