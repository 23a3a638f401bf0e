package moldau.wire.acl;

/// What one may want to do to a resource.
public enum AclOperation {
    /// Of a version that we do not know.
    UNKNOWN(0),
    /// In filters.
    ANY(1),
    /// Every one below.
    ALL(2),
    READ(3),
    WRITE(4),
    CREATE(5),
    DELETE(6),
    ALTER(7),
    DESCRIBE(8),
    /// What only brokers and controllers ask of each other.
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
