package moldau.records.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import moldau.client.Event;

/// The records of one HTTP request, in the partitions that [KeyPlacement] gives them.
///
/// @param records in the order of the request
/// @param notices for the caller, in ASCII
public record PlacedRecords(List<Placed> records, List<String> notices) {
    /// @param copies of a tombstone, for the other partitions that have its key
    public record Placed(Event event, List<Event> copies) {}

    /// Blocks.
    ///
    /// @param named the partitioner that the request names, or null
    /// @param copied is told how many copies each tombstone gets, and may throw
    /// @throws AmbiguousKey if the request has to name one
    public static PlacedRecords of(
            List<Event> events, KeyPlacement placement, KeyPartitioner named, int partitions, IntConsumer copied) {
        if (events.stream().noneMatch(KeyPlacement::isPlacedByKey)) {
            return new PlacedRecords(events.stream().map(each -> new Placed(each, List.of())).toList(), List.of());
        }
        KeyPartitioning choice = placement.choose(named, partitions);
        var notices = new ArrayList<String>();
        notices.add(choice.notice());
        Supplier<List<Placed>> place = () -> events.stream().map(each -> {
            boolean isCopied = KeyPlacement.needsSearch(each, partitions);
            List<Event> copies = isCopied ? placement.copiesOf(each) : List.of();
            if (isCopied) copied.accept(copies.size());
            return new Placed(choice.placed(each, partitions, isCopied), copies);
        }).toList();
        List<Placed> placed;
        if (events.stream().noneMatch(each -> KeyPlacement.needsSearch(each, partitions))) {
            placed = place.get();
        } else {
            // Another request may search by another partitioner.
            synchronized (placement) {
                placement.search(choice.partitioner());
                placed = place.get();
            }
        }
        long copies = placed.stream().mapToLong(each -> each.copies.size()).sum();
        if (copies > 0) notices.add(noticeOfCopies(copies));
        notices.removeIf(Objects::isNull);
        return new PlacedRecords(placed, notices);
    }

    public static String noticeOfCopies(long count) {
        return "further tombstones for keys that may be in another partition than their hash names: " + count;
    }
}
