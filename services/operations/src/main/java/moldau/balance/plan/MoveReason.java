package moldau.balance.plan;

import java.util.Locale;

/// Why a partition moves, the most urgent reason first.
public enum MoveReason {
    FULL_LEADER(1, "the leader's disk is full"),
    LOST_REPLICA(2, "replace a lost replica"),
    MORE_REPLICAS(3, "raise the replication factor"),
    DRAIN(4, "drain a broker"),
    BY_HAND(5, "requested by an operator"),
    RACKS(6, "spread over more racks"),
    DISK(7, "relieve a disk"),
    BYTES(8, "even out bytes"),
    TRAFFIC(9, "even out traffic"),
    REPLICAS(10, "even out replicas"),
    LEADERS(11, "even out leaders");

    private final int code;
    private final String words;

    MoveReason(int code, String words) {
        this.code = code;
        this.words = words;
    }

    /// The number that is stored in the cluster while the move runs. It must never change.
    public int code() {
        return code;
    }

    /// Returns null for a code of a later release.
    public static MoveReason of(int code) {
        for (MoveReason each : values()) if (each.code == code) return each;
        return null;
    }

    public String words() {
        return words;
    }

    /// The name in metrics, such as `lost-replica`.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether the move only makes the cluster more even.
    public boolean balancesLoad() {
        return compareTo(BYTES) >= 0;
    }
}
