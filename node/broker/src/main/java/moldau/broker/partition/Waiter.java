package moldau.broker.partition;

/// Waits for one partition of one request.
public interface Waiter {
    /// The high watermark is past what was waited for.
    void committed();

    /// It never will be, for the reason given by an error code.
    void failed(short error);

    /// Whether it stands for a client's Produce request.
    default boolean isProducer() {
        return false;
    }

    /// False for a write with `acks=1`, which waits only while its leader may have been replaced, or for the flush of
    /// its only replica.
    default boolean wantsAll() {
        return true;
    }
}
