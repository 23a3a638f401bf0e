package moldau.replay;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Counts the records that deserve a remark, and keeps an example of each kind.
final class ReplayTally {
    /// A warning is about records that are sent, and a problem about chosen records that are not.
    enum Kind { NOTE, WARNING, PROBLEM }

    enum Remark {
        SENT_BEFORE(Kind.NOTE, "Skipped, because an earlier replay sent them"),
        COPY(Kind.NOTE, "Skipped, because they are the copies that an earlier replay wrote"),
        DUPLICATE(Kind.NOTE, "Skipped, because an earlier dead letter is about the same record"),
        ABORTED(Kind.NOTE, "Skipped, because their transaction was aborted"),
        SUPERSEDED(Kind.NOTE, "Skipped, because their key has a newer value in the compacted target, or is deleted"
                + " there (--overwrite sends them)"),
        KEY_ELSEWHERE(Kind.NOTE, "Sent to their old partition, although their key now hashes to another. If partitions"
                + " were added, choose partitions by key (--by-key)"),
        OWN_TOPIC(Kind.WARNING, "Appended to their own topic, although they seem to be dead letters. To send them to"
                + " another, name it (--to)"),
        NO_TARGET(Kind.PROBLEM, "Not sent, because no dead-letter header names their topic. Name a target (--to)"),
        UNKNOWN_TARGET(Kind.PROBLEM,
                "Not sent, because their topic does not exist or is closed to you. Name a target (--to)"),
        LOST(Kind.PROBLEM, "Not sent, because the dead letter has no copy, and the original is deleted, closed to you,"
                + " or newer than the letter"),
        UNDECIDED(Kind.PROBLEM, "Not sent yet, because a transaction at or before their original is still open"),
        FORGOTTEN(Kind.PROBLEM, "Not sent, because the journal's oldest entries are deleted or are about an earlier"
                + " topic, so a replay may have sent them. Choose those that none has (-o), and add --again"),
        INTERRUPTED(Kind.PROBLEM, "Not sent, because an interrupted replay may have sent them, and the target has"
                + " deleted its records of that time. Choose those that it has not (-o), and add --again"),
        UNCOMPARED(Kind.PROBLEM, "Not sent, because the target is or may be compacted, and does not show whether their"
                + " key has changed or was deleted since (--overwrite sends them)"),
        UNCHECKED(Kind.PROBLEM, "Not sent, because the original cannot be read, and may belong to an aborted"
                + " transaction (--allow-unchecked sends them)"),
        NO_HEADERS(Kind.PROBLEM, "Not sent, because the original cannot be read, and may have had headers that the dead"
                + " letter lacks (--allow-unchecked sends them)"),
        NO_TIME(Kind.PROBLEM, "Not sent, because the original cannot be read, so its timestamp is unknown"
                + " (--allow-unchecked takes the dead letter's)"),
        NO_KEY(Kind.PROBLEM, "Not sent, because they have no key and the target is compacted"),
        TOO_LARGE(Kind.PROBLEM, "Not sent, because they exceed max.message.bytes or max.request.size");

        private final Kind kind;
        private final String text;

        Remark(Kind kind, String text) {
            this.kind = kind;
            this.text = text;
        }
    }

    private final Map<Remark, Long> counts = new EnumMap<>(Remark.class);
    private final Map<Remark, String> examples = new EnumMap<>(Remark.class);

    void add(Remark remark, int partition, long offset) {
        counts.merge(remark, 1L, Long::sum);
        examples.computeIfAbsent(remark, _ -> "partition " + partition + ", offset " + offset);
    }

    long count(Remark remark) {
        return counts.getOrDefault(remark, 0L);
    }

    List<String> sentences(Kind kind) {
        return counts.keySet().stream().filter(each -> each.kind == kind).map(this::sentence).toList();
    }

    private String sentence(Remark remark) {
        return remark.text + ": " + ReplayPlan.records(count(remark)) + (count(remark) == 1 ? " (" : " (such as ")
                + examples.get(remark) + ").";
    }
}
