package moldau.log.tier;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.log.tier.RemoteSegment.State;
import moldau.wire.Uuid;
import moldau.wire.record.RemoteLogSegmentMetadataRecord;
import moldau.wire.record.RemoteLogSegmentMetadataSnapshotRecord;
import moldau.wire.record.RemoteLogSegmentMetadataUpdateRecord;
import moldau.wire.record.RemotePartitionDeleteMetadataRecord;
import moldau.wire.record.RemoteRecord;

/// The remote segments according to one partition of `__remote_log_metadata`. States only advance, so a record that is
/// written twice, or late, changes nothing.
public final class TierCatalog {
    private final Map<TieredId, Shelf> shelves = new LinkedHashMap<>();
    private long changes;

    private static final class Shelf {
        final Map<Uuid, RemoteSegment> segments = new LinkedHashMap<>();
        long version;
    }

    /// @return the partition whose segments the record changes; null if it changes none
    public static TieredId subject(RemoteRecord record) {
        return switch (record) {
            case RemoteLogSegmentMetadataRecord added -> {
                var partition = added.remoteLogSegmentId().topicIdPartition();
                yield new TieredId(partition.name(), partition.id(), partition.partition());
            }
            case RemoteLogSegmentMetadataUpdateRecord update -> {
                var partition = update.remoteLogSegmentId().topicIdPartition();
                yield new TieredId(partition.name(), partition.id(), partition.partition());
            }
            case RemotePartitionDeleteMetadataRecord _, RemoteLogSegmentMetadataSnapshotRecord _ -> null;
        };
    }

    public void apply(RemoteRecord record) {
        switch (record) {
            case RemoteLogSegmentMetadataRecord added -> add(RemoteSegment.of(added, State.COPYING));
            case RemoteLogSegmentMetadataUpdateRecord update -> update(update);
            // Neither says anything that the records of the segments do not.
            case RemotePartitionDeleteMetadataRecord _, RemoteLogSegmentMetadataSnapshotRecord _ -> { }
        }
    }

    private void add(RemoteSegment segment) {
        if (segment.start() < 0 || segment.end() <= segment.start()) return;
        Shelf shelf = shelves.computeIfAbsent(segment.of(), _ -> new Shelf());
        if (shelf.segments.putIfAbsent(segment.id(), segment) == null) shelf.version = ++changes;
    }

    private void update(RemoteLogSegmentMetadataUpdateRecord update) {
        TieredId of = subject(update);
        RemoteSegment known = segment(of, update.remoteLogSegmentId().id());
        int code = update.remoteLogSegmentState();
        if (known == null || code <= known.state().ordinal() || code > State.DELETED.ordinal()) return;
        State next = State.values()[code];
        SegmentNotes notes = SegmentNotes.of(update.customMetadata());
        if (notes.isGivenUp() && known.state() != State.COPYING) return;
        Shelf shelf = shelves.get(of);
        shelf.version = ++changes;
        if (next == State.DELETED) shelf.segments.remove(known.id());
        else shelf.segments.put(known.id(), known.with(next, next == State.COPIED ? notes : known.notes()));
        if (shelf.segments.isEmpty()) shelves.remove(of);
    }

    /// @return null if it is not known, or deleted
    public RemoteSegment segment(TieredId of, Uuid id) {
        Shelf shelf = shelves.get(of);
        return shelf == null ? null : shelf.segments.get(id);
    }

    /// In the order in which their copies began; a view.
    public Collection<RemoteSegment> segments(TieredId of) {
        Shelf shelf = shelves.get(of);
        return shelf == null ? List.of() : shelf.segments.values();
    }

    /// Returns a number that changes whenever the partition's [#segments] do.
    public long version(TieredId of) {
        Shelf shelf = shelves.get(of);
        return shelf == null ? 0 : shelf.version;
    }

    /// All that have segments; a view.
    public Set<TieredId> partitions() {
        return shelves.keySet();
    }
}
