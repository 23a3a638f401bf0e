package moldau.wire.acl;

/// The operation that an ACL allows or denies.
public enum AclOperation {
    /// A code that this version does not know.
    UNKNOWN(0),
    /// In a filter, matches any operation.
    ANY(1),
    /// Covers all of the operations below.
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    /// Requests between brokers and controllers.
    CLUSTER_ACTION(9),
    DESCRIBE_CONFIGS(10),
    ALTER_CONFIGS(11),
    IDEMPOTENT_WRITE(12),
    CREATE_TOKENS(13),
    DESCRIBE_TOKENS(14),
    TWO_PHASE_COMMIT(15);

    private final byte code;

    AclOperation(int code) {
        this.code = (byte) code;
    }

    /// The number in requests and records.
    public byte code() {
        return code;
    }

    /// @return [#UNKNOWN] if there is none of that number
    public static AclOperation of(byte code) {
        return code > 0 && code < values().length ? values()[code] : UNKNOWN;
    }
}
