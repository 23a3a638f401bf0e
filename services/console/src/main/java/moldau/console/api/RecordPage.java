package moldau.console.api;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.http.ServiceMemory;

/// The newest matches of a search, up to the count and size limits of one response. For matches that do not fit, it
/// remembers only the offset at which to continue.
final class RecordPage {
    /// The size limit of a page, in characters of JSON.
    private static final int SIZE_MAX = 4 << 20;

    /// A record's sort key.
    ///
    /// @param turnMs the time that decides which records the page takes. Unlike a timestamp, it never decreases within
    ///     a partition, because the next page continues from one offset per partition.
    record Rank(long turnMs, long timestampMs, long offset, TopicPartition partition, boolean isTransactional) {}

    private static final Comparator<Rank> NEWEST = Comparator.comparingLong(Rank::turnMs)
            .thenComparingLong(Rank::offset).thenComparing(Rank::partition).reversed();

    private final int countMax;
    private final ServiceMemory.Charge charge;
    private final TreeMap<Rank, String> shown = new TreeMap<>(NEWEST);
    private final Map<TopicPartition, Long> leftOver = new HashMap<>();
    /// The newest record that found no room; null until there is one.
    private Rank newestLeft;
    private long size;

    /// @param charge accounts for the page's memory; the page holds fewer records while memory is short
    RecordPage(int countMax, ServiceMemory.Charge charge) {
        this.charge = charge;
        this.countMax = countMax;
    }

    boolean hasRoomFor(Rank rank) {
        if (newestLeft != null && NEWEST.compare(rank, newestLeft) >= 0) return false;
        return shown.size() < countMax || NEWEST.compare(rank, shown.lastKey()) < 0;
    }

    /// @param json renders the record; called only if the record fits into the page
    void offer(Rank rank, Supplier<String> json) {
        if (!hasRoomFor(rank)) {
            leave(rank);
            return;
        }
        String text = json.get();
        shown.put(rank, text);
        size += text.length();
        while (shown.size() > 1 && (shown.size() > countMax || size > SIZE_MAX || !charge.tryAdd(unpaid()))) {
            Map.Entry<Rank, String> last = shown.pollLastEntry();
            size -= last.getValue().length();
            leave(last.getKey());
        }
        charge.add(unpaid());
    }

    private long unpaid() {
        return Math.max(0, size * Character.BYTES - charge.held());
    }

    private void leave(Rank rank) {
        leftOver.merge(rank.partition, rank.offset + 1, Math::max);
        if (newestLeft == null || NEWEST.compare(rank, newestLeft) < 0) newestLeft = rank;
    }

    void dropBefore(TopicPartition partition, long offset) {
        shown.keySet().removeIf(each -> each.partition.equals(partition) && each.offset < offset);
        size = shown.values().stream().mapToLong(String::length).sum();
    }

    /// In the order of their timestamps, the newest first.
    List<String> records() {
        return shown.keySet().stream().sorted(Comparator.comparingLong(Rank::timestampMs).reversed())
                .map(shown::get).toList();
    }

    List<RecordOutcomes.Position> transactional() {
        return shown.keySet().stream().filter(Rank::isTransactional)
                .map(each -> new RecordOutcomes.Position(each.partition, each.offset)).toList();
    }

    /// Returns, per partition, the offset after the last matching record that did not fit into the page.
    Map<TopicPartition, Long> leftOver() {
        return leftOver;
    }
}
