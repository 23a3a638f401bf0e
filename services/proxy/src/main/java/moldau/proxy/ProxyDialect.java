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
}
