package moldau.replication.leader;

/// How far a leader has come in giving up one partition. Each stage ends at once when another broker leads.
///
/// ```text
///                                   the followers
///                                   have caught up
///   NONE ───► ASKED ───► DRAINING ────────────────► RELEASED ───► NONE
///                           └────── takes too long ────┴────────► RESTING ───► NONE
/// ```
///
/// A planned change does not wait in `ASKED`, and is released even if the followers take too long.
enum HandoverStage {
    NONE,
    /// Another leader is wanted, and this one still accepts writes.
    ASKED,
    /// Writes are stopped, so that the followers can catch up.
    DRAINING,
    /// Writes are stopped, and the controller may elect another leader.
    RELEASED,
    /// The handover has failed. The leader accepts writes, and does not try again yet.
    RESTING;

    boolean stopsWrites() {
        return this == DRAINING || this == RELEASED;
    }

    boolean leadsTo(HandoverStage next) {
        return switch (next) {
            case NONE -> this != NONE;
            case ASKED -> this == NONE;
            case DRAINING -> this == ASKED;
            case RELEASED -> this == ASKED || this == DRAINING;
            case RESTING -> stopsWrites();
        };
    }
}
