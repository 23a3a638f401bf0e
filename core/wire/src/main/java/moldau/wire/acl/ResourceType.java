package moldau.wire.acl;

/// What there is to do something to.
public enum ResourceType {
    /// Of a version that we do not know.
    UNKNOWN(0),
    /// In filters.
    ANY(1),
    TOPIC(2),
    GROUP(3),
    /// There is one, and its name is [#CLUSTER_NAME].
    CLUSTER(4),
    TRANSACTIONAL_ID(5),
    DELEGATION_TOKEN(6),
    USER(7);

    /// What the only resource of type [#CLUSTER] is called.
    public static final String CLUSTER_NAME = "kafka-cluster";

    private final byte code;

    ResourceType(int code) {
        this.code = (byte) code;
    }

    /// The number in requests and records.
    public byte code() {
        return code;
    }

    /// @return [#UNKNOWN] if there is none of that number
    public static ResourceType of(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
