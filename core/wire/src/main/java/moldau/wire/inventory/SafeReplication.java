package moldau.wire.inventory;

/// The replication of a topic for which nobody has chosen any. It is *fitted* to the cluster: one broker may fail, and
/// another still has every acknowledged record.
public final class SafeReplication {
    public static final String MIN_IN_SYNC = "min.insync.replicas";
    public static final int REPLICAS = 3;
    /// The minimum of a topic that has all its [#REPLICAS]. With fewer, it would reject writes during every restart.
    public static final int IN_SYNC = 2;
    /// How a topic stores that minimum. Apache Kafka's brokers read it as the number, and the leading zero tells
    /// Moldau's that it is a default, and no user's choice.
    public static final String FITTED_MINIMUM = "0" + IN_SYNC;

    private SafeReplication() {}

    /// The replication factor in a cluster of so many brokers.
    public static int replicas(int brokers) {
        return Math.clamp(brokers, 1, REPLICAS);
    }

    /// The replication factor of a mirrored or restored topic.
    ///
    /// @param brokers all that are registered, because one that is down must not cost the copy a replica for good
    /// @param byDefault what the cluster gives a new topic now
    public static int replicasOfCopy(int ofOriginal, int brokers, int byDefault) {
        return Math.min(Math.max(byDefault, ofOriginal), brokers);
    }

    /// What the request for that copy names. If the default will do, it names none, so that the copy gains replicas
    /// like any other topic.
    public static short askedForCopy(int ofOriginal, int brokers, int byDefault) {
        int replicas = replicasOfCopy(ofOriginal, brokers, byDefault);
        return (short) (replicas == byDefault ? -1 : replicas);
    }
}
