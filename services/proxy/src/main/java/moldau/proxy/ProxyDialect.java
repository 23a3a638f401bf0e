package moldau.proxy;

/// The two variants of API v2. They differ in error codes, and in what a committed offset means.
public enum ProxyDialect {
    /// A commit names the last record that was processed.
    CONFLUENT,
    /// A commit names the next record to read, as in Kafka's own clients.
    STRIMZI;

    int code(ProxyError error) {
        return this == CONFLUENT ? error.code() : error.status();
    }

    /// Returns the error code for one record of a produce request. Confluent's clients decide by it whether to retry.
    int recordCode(ProxyError error) {
        if (this == STRIMZI || error.status() == 401 || error.status() == 403) return code(error);
        return error.status() == ProxyError.UNAVAILABLE ? ProxyError.BROKER_MAY_RECOVER : ProxyError.BROKER_FAILED;
    }
}
