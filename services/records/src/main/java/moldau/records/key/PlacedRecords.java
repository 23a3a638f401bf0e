package moldau.records.key;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import moldau.client.Event;

/// The records of one HTTP request, in the partitions that [KeyPlacement] gives them.
///
/// @param records in the order of the request
/// @param notice for the caller, in ASCII; null for none. It never tells of copies, which would show a caller who may
///     not read the topic that a key exists.
public record PlacedRecords(List<Placed> records, String notice) {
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
            return new PlacedRecords(events.stream().map(each -> new Placed(each, List.of())).toList(), null);
        }
        KeyPartitioning choice = placement.choose(named, partitions);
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
        return new PlacedRecords(placed, choice.notice());
    }
}
