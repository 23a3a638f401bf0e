package moldau.client.net;

/// What a client tells the program's log, and what it advises then.
public enum ClientEvent {

    CONNECTION_FAILED("connection", Urgency.WARNING,
            "Check that the broker runs, and bootstrap.servers, security.protocol and its advertised.listeners."),
    HANDSHAKE_FAILED("connection", Urgency.WARNING,
            "Check security.protocol, the truststore, and the names in the broker's certificate."),
    AUTHENTICATION_FAILED("connection", Urgency.WARNING, "Check sasl.mechanism and the credentials."),
    RECONNECTED("connection", Urgency.NEWS, ""),
    TOPIC_MISSING("connection", Urgency.WARNING_IF_LASTING, "Check the name, or create it."),
    TOPIC_REFUSED("connection", Urgency.WARNING, "Check the name, and the ACLs of this user."),
    LEADER_MISSING("connection", Urgency.WARNING_IF_LASTING, "Check that the brokers with its replicas run."),

    COORDINATOR_FAILED("group", Urgency.WARNING_IF_LASTING,
            "Check that all partitions of __consumer_offsets have a leader and enough in-sync replicas."),
    OFFSETS_PENDING("group", Urgency.WARNING_IF_LASTING, "Check for an open transaction that has sent offsets."),
    COMMIT_REFUSED("group", Urgency.WARNING, "Check that the topics exist, and the ACLs of this user."),
    MEMBERSHIP_LOST("group", Urgency.WARNING, "Check for pauses of the process or the network that exceed the session"
            + " timeout, and for polls that are further apart than max.poll.interval.ms."),
    MEMBERSHIP_CHANGED("group", Urgency.NEWS, ""),

    FETCH_FAILED("fetch", Urgency.WARNING_IF_LASTING, "Check that the partition exists, and the log of its leader."),
    BATCH_CORRUPT("fetch", Urgency.WARNING, "Check the log and the disk of the partition's leader."),
    ACKNOWLEDGEMENT_FAILED("fetch", Urgency.WARNING,
            "Check whether processing takes longer than the group's share.record.lock.duration.ms."),
    POSITION_SET("position", Urgency.NEWS, ""),
    POSITION_LOST("position", Urgency.EACH_A_WARNING,
            "Check the topic's retention against the consumer's lag, and whether records were deleted."),

    SEND_RETRIED("send", Urgency.WARNING, "If this lasts, check the partition's leader and its in-sync replicas."),
    SEND_FAILED("send", Urgency.WARNING, "Check that the program handles the error of each send."),
    BATCH_SPLIT("send", Urgency.WARNING, "Check batch.size against the topic's max.message.bytes."),
    PRODUCER_WAITS("send", Urgency.WARNING_IF_LASTING, "Check that the controllers run and, with transactions, that"
            + " all partitions of __transaction_state have a leader and enough in-sync replicas.");

    enum Urgency {
        /// Each is logged at INFO.
        NEWS,
        /// Each is logged at WARN, because each tells of other records.
        EACH_A_WARNING,
        /// The first is logged at WARN, and repeats are summarized.
        WARNING,
        /// The same, once it has kept happening for longer than an election or the creation of a topic takes.
        WARNING_IF_LASTING
    }

    /// The last part of the logger's name.
    final String area;
    final Urgency urgency;
    final String advice;

    ClientEvent(String area, Urgency urgency, String advice) {
        this.area = area;
        this.urgency = urgency;
        this.advice = advice;
    }
}
