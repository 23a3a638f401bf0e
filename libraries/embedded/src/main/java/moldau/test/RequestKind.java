package moldau.test;

import moldau.wire.message.Api;

/// The client requests into which a test can inject faults, by their names in the protocol.
public enum RequestKind {
    PRODUCE,
    /// The fetches of consumers. Replication is not affected.
    FETCH,
    LIST_OFFSETS,
    FIND_COORDINATOR,
    JOIN_GROUP,
    SYNC_GROUP,
    HEARTBEAT,
    CONSUMER_GROUP_HEARTBEAT,
    OFFSET_COMMIT,
    OFFSET_FETCH,
    INIT_PRODUCER_ID,
    TXN_OFFSET_COMMIT,
    END_TXN,
    SHARE_GROUP_HEARTBEAT,
    SHARE_FETCH,
    SHARE_ACKNOWLEDGE,
    CREATE_TOPICS;

    Api api() {
        return Api.valueOf(name());
    }
}
