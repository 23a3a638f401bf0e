package moldau.state.transaction;

/// Bounds of a transaction coordinator, from a broker's settings.
///
/// @param timeoutMsMax longest time-out a producer may ask for (`transaction.max.timeout.ms`)
/// @param timeoutCheckMs how often transactions past their time-out are looked for
/// @param idExpirationMs how long an idle transactional id is remembered
/// @param expiryCheckMs how often those are looked for that were idle for so long
public record TransactionLimits(int timeoutMsMax, int timeoutCheckMs, int idExpirationMs, int expiryCheckMs) {
    /// Apache Kafka's defaults.
    public static final TransactionLimits DEFAULT =
            new TransactionLimits(900_000, 10_000, 604_800_000, 3_600_000);

    /// The most records that one tick writes, so that they fit into a batch. The rest follows [#RETRY_MS] later.
    static final int RECORDS_MAX = 500;
    static final int RETRY_MS = 10;

    public TransactionLimits {
        assert timeoutMsMax > 0 : timeoutMsMax;
        assert timeoutCheckMs > 0 : timeoutCheckMs;
        assert idExpirationMs > 0 : idExpirationMs;
        assert expiryCheckMs > 0 : expiryCheckMs;
    }
}
