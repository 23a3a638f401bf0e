package moldau.wire.inventory;

/// Every kind of state that a cluster has, and what becomes of it in a backup and in a mirror.
///
/// Whatever reads, restores, mirrors or compares state switches over these without a default, and [RecordKinds] gives
/// each stored record its kinds. New state therefore does not compile until each of them has dealt with it.
///
/// The order is that of a restore. ACLs come after all else that is written, because they may take permissions from the
/// user who restores.
public enum StateKind {
    BROKER_DEFAULTS("default settings of brokers", Fate.COPIED, Fate.NAMED),
    GROUP_SETTINGS("settings of groups", Fate.COPIED, Fate.COPIED),
    /// Topics with their records, partition counts, replication factors and [CarriedSettings].
    TOPICS("topics", Fate.COPIED, Fate.COPIED),
    SCHEMAS("schemas", Fate.COPIED, Fate.COPIED),
    /// Committed offsets, and the state of each record in a share group.
    GROUPS("groups", Fate.COPIED, Fate.COPIED),
    USERS("SCRAM users", Fate.COPIED, Fate.NAMED),
    QUOTAS("quotas", Fate.COPIED, Fate.COPIED),
    ACLS("ACLs", Fate.COPIED, Fate.COPIED),
    BROKER_SETTINGS("settings of single brokers", Fate.NAMED, Fate.NAMED),
    PASSWORDS("passwords in the default settings of brokers", Fate.NAMED, Fate.NAMED),
    CLIENT_METRICS("subscriptions to client metrics", Fate.NAMED, Fate.NAMED),
    DELEGATION_TOKENS("delegation tokens", Fate.NAMED, Fate.NAMED),
    DELETED_TOPICS("deleted topics", Fate.NAMED, Fate.NAMED),
    MIRRORS("mirrors", Fate.NAMED, Fate.NAMED),
    /// Members of groups, producer ids and transactional ids.
    SESSIONS("sessions of clients", Fate.REBUILT, Fate.REBUILT),
    /// Registrations, features, leaders and the placement of replicas.
    NODES("nodes", Fate.REBUILT, Fate.REBUILT);

    public enum Fate {
        COPIED,
        /// The state is not copied, and each item is reported to the operator.
        NAMED,
        /// The state is not copied, because the other cluster or its clients recreate it.
        REBUILT
    }

    private final String label;
    private final Fate inBackup;
    private final Fate inMirror;

    StateKind(String label, Fate inBackup, Fate inMirror) {
        this.label = label;
        this.inBackup = inBackup;
        this.inMirror = inMirror;
    }

    public Fate inBackup() {
        return inBackup;
    }

    public Fate inMirror() {
        return inMirror;
    }

    @Override
    public String toString() {
        return label;
    }
}
