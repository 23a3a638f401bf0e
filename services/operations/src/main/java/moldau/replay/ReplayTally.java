package moldau.replay;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Counts the records that deserve a remark, and keeps an example of each kind.
final class ReplayTally {
    enum Remark {
        SENT_BEFORE(false, "Skipped, because an earlier replay sent them"),
        COPY(false, "Skipped, because they are the copies that an earlier replay wrote"),
        DUPLICATE(false, "Skipped, because an earlier dead letter is about the same record"),
        NO_HEADERS(false, "Sent without headers, because the dead letter has none and the original cannot be read"),
        KEY_ELSEWHERE(false, "Sent to their old partition, although their key now hashes to another. If partitions"
                + " were added, choose partitions by key (--by-key)"),
        NO_TARGET(true, "Not sent, because no dead-letter header names their topic. Name a target (--to)"),
        UNKNOWN_TARGET(true, "Not sent, because their topic does not exist or is closed to you. Name a target (--to)"),
        LOST(true, "Not sent, because the dead letter has no copy, and the original is deleted, closed to you, or"
                + " newer than the letter"),
        NO_KEY(true, "Not sent, because they have no key and the target is compacted"),
        TOO_LARGE(true, "Not sent, because they exceed max.message.bytes or max.request.size");

        private final boolean isProblem;
        private final String text;

        Remark(boolean isProblem, String text) {
            this.isProblem = isProblem;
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

    List<String> notes() {
        return counts.keySet().stream().filter(each -> !each.isProblem).map(this::sentence).toList();
    }

    List<String> problems() {
        return counts.keySet().stream().filter(each -> each.isProblem).map(this::sentence).toList();
    }

    private String sentence(Remark remark) {
        return remark.text + ": " + ReplayPlan.records(count(remark)) + (count(remark) == 1 ? " (" : " (such as ")
                + examples.get(remark) + ").";
    }
}
