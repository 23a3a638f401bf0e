package moldau.apply;

import java.util.Optional;
import java.util.function.UnaryOperator;

/// Decides whether a change of a topic's or a group's setting can delete data.
///
/// @param before gives the value in effect, by the setting's name
/// @param after does the same for the time after all changes. It gives null for a limit that is not known.
record DataLoss(UnaryOperator<String> before, UnaryOperator<String> after) {
    private static final String POLICY = "cleanup.policy";
    private static final String DELETE = "delete";
    private static final String COMPACT = "compact";
    private static final String NO_DEAD_LETTERS = "keeps failed jobs from becoming dead letters";

    /// @return the end of a sentence that says what is lost; empty if nothing is
    Optional<String> of(String key) {
        return switch (key) {
            case "retention.ms", "retention.bytes" ->
                    when(after.apply(POLICY).contains(DELETE) && shrinks(key), "can delete older records");
            case "delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms" ->
                    when(after.apply(POLICY).contains(COMPACT) && shrinks(key), "lets compaction delete sooner");
            case POLICY -> when(gains(COMPACT), "deletes all but the last record of each key")
                    .or(() -> when(gains(DELETE), "lets retention delete records"));
            case "remote.storage.enable" -> when(turns(key, false), "deletes the records in remote storage");
            case "unclean.leader.election.enable" -> when(turns(key, true), "lets an election lose records");
            case "moldau.share.ttl.ms", "share.delivery.count.limit" -> when(shrinks(key), "gives up jobs sooner");
            case "errors.deadletterqueue.group.enable" -> when(turns(key, false), NO_DEAD_LETTERS);
            case "errors.deadletterqueue.topic.name" -> when(isCleared(key), NO_DEAD_LETTERS);
            case "moldau.share.not.before.header" -> when(isCleared(key), "lets retention delete delayed jobs");
            default -> Optional.empty();
        };
    }

    /// Maps a negative value, which means unlimited, to `Long.MAX_VALUE`.
    static long limit(long value) {
        return value < 0 ? Long.MAX_VALUE : value;
    }

    private boolean shrinks(String key) {
        return !(after.apply(key) instanceof String value)
                || limit(Long.parseLong(value.strip())) < limit(Long.parseLong(before.apply(key).strip()));
    }

    private boolean gains(String policy) {
        return after.apply(POLICY).contains(policy) && !before.apply(POLICY).contains(policy);
    }

    private boolean turns(String key, boolean to) {
        return Boolean.parseBoolean(after.apply(key).strip()) == to
                && Boolean.parseBoolean(before.apply(key).strip()) != to;
    }

    private boolean isCleared(String key) {
        return after.apply(key).isEmpty() && !before.apply(key).isEmpty();
    }

    private static Optional<String> when(boolean isLost, String what) {
        return isLost ? Optional.of(what) : Optional.empty();
    }
}
