package moldau.wire.acl;

/// The type of resource that an ACL applies to.
public enum ResourceType {
    /// A code that this version does not know.
    UNKNOWN(0),
    /// In a filter, matches any resource type.
    ANY(1),
    TOPIC(2),
    GROUP(3),
    /// The cluster itself, whose resource name is always [#CLUSTER_NAME].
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
