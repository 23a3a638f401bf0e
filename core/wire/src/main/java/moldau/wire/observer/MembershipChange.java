package moldau.wire.observer;

import java.util.Locale;

/// The kinds of events in a group. Their words are sent on the wire, and printed as JSON.
public enum MembershipChange {
    JOINED("joined"),
    REJOINED("asked for a rebalance"),
    RESUBSCRIBED("changed its subscription"),
    REPLACED("took over its instance id"),
    AWAY("left for a restart, and keeps its partitions"),
    LEFT("left"),
    EXPIRED("was removed, because its session expired"),
    DISCONNECTED("was removed, because its connection closed and its heartbeats stopped"),
    OVERDUE("was removed, because it did not finish a rebalance in time"),
    FENCED("was fenced"),
    REFUSED("was refused"),
    REBALANCED("rebalanced"),
    EMPTIED("has no members"),
    OFFSETS_EXPIRED("lost committed offsets, because offsets.retention.minutes has passed"),
    DELETED("was deleted");

    private final String phrase;

    MembershipChange(String phrase) {
        this.phrase = phrase;
    }

    /// Continues a sentence that begins with the member, or with the group.
    public String phrase() {
        return phrase;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns null for a word of a later release.
    public static MembershipChange of(String word) {
        for (MembershipChange each : values()) if (each.word().equals(word)) return each;
        return null;
    }

    public boolean isDeparture() {
        return this == LEFT || this == EXPIRED || this == DISCONNECTED || this == OVERDUE;
    }
}
