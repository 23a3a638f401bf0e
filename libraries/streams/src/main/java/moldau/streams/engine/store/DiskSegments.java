package moldau.streams.engine.store;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;

/// The time segments of a window or session store. Each is a database in `<task>/<store>/<store>.<start ms>`, so that
/// entries expire by deleting files.
///
/// Every segment saves the offset of each commit, even without changes. A crash during a commit leaves some segments
/// one commit ahead. Restoration then resumes from the lowest offset, and writes the same entries again.
final class DiskSegments implements DiskDatabases {
    private final String name;
    private final long retentionMs;
    private final long segmentMs;
    /// The segment interval and key order, which determine where an entry is stored. Each database saves this string.
    private final String layout;
    /// The maximum age of the entries that reads return.
    private final long shownMs;
    private final ConcurrentSkipListMap<Long, DiskDatabase> segments = new ConcurrentSkipListMap<>();
    /// Segments that have expired by an uncommitted stream time. They are kept, because reprocessing would need them.
    private final ConcurrentSkipListMap<Long, DiskDatabase> expired = new ConcurrentSkipListMap<>();
    /// The segments created since the last commit. Neither a `READ_COMMITTED` query nor a restart needs their contents.
    private final Set<Long> uncommitted = new HashSet<>();
    private final StorePosition progress = new StorePosition();
    private StateStoreContext context;
    private File directory;
    private DiskValues values;
    private volatile long observedMs = -1;
    private volatile long committedMs = -1;
    /// The changelog offsets of the last commit, if they are known.
    private Map<TopicPartition, Long> offsets = Map.of();
    private volatile boolean isOpen;
    private DiskMeters meters;
    private DiskErrors errors;

    /// @param showsLast whether entries that are exactly as old as the retention are still returned, as they are in
    ///     time-ordered window stores
    DiskSegments(String name, long retentionMs, long segmentMs, Supplied.Order order, boolean showsLast) {
        this.layout = segmentMs + " " + order;
        this.shownMs = showsLast ? retentionMs : retentionMs - 1;
        this.name = name;
        this.retentionMs = retentionMs;
        this.segmentMs = segmentMs;
    }

    @Override
    public void open(StateStoreContext context, DiskValues values) {
        this.values = values;
        this.context = context;
        meters = new DiskMeters(context, name, segments::values);
        directory = new File(context.stateDir(), name);
        StoreRecovery recovery = StoreRecovery.of(context);
        errors = new DiskErrors(name, directory, recovery);
        isOpen = true;
        if (context instanceof StoreContext own) own.keeps(this);
        String[] found = directory.list();
        if (found != null) resume(context, found, recovery);
        progress.committed(progress.position());
    }

    private void resume(StateStoreContext context, String[] found, StoreRecovery recovery) {
        if (!openAll(found, recovery) && DiskRules.isRebuiltForNewLayout(name, directory, recovery)) deleteAll();
        if (segments.values().stream().anyMatch(each -> DiskRules.mustBeWiped(context, each))) {
            // Untrusted segments are deleted last, so that the wipe is repeated if the process crashes in between.
            segments.values().stream().sorted(Comparator.comparing(DiskDatabase::isUncertain)).toList()
                    .forEach(DiskDatabase::destroy);
            segments.clear();
        }
        for (DiskDatabase each : segments.values()) {
            progress.merge(each.position());
            DiskRules.begin(context, each, Map.of());
            each.noteLayout(layout);
        }
    }

    /// Opens the databases whose start times are aligned with the segment interval.
    ///
    /// @return false if a database was made for another interval or order, so that its entries would not be found
    private boolean openAll(String[] found, StoreRecovery recovery) {
        boolean fit = true;
        for (String each : found) {
            if (!each.startsWith(name + ".")) continue;
            String start = each.substring(name.length() + 1);
            if (!start.chars().allMatch(Character::isDigit)) continue;
            long id = Long.parseLong(start) / segmentMs;
            if (!each.equals(fileName(id))) {
                fit = false;
                continue;
            }
            DiskDatabase segment = DiskRules.openChecked(new File(directory, each), recovery, errors, () -> base(id));
            segments.put(id, segment);
            fit &= segment.mayHaveLayout(layout);
            if (segment.isUnused()) segments.remove(id).destroy();
        }
        return fit;
    }

    private void deleteAll() {
        while (!segments.isEmpty()) segments.pollFirstEntry().getValue().abandon();
        Path task = directory.toPath().getParent();
        try {
            Trees.deleteAtOnce(directory.toPath(), task.resolveSibling(task.getFileName() + Trees.GOING));
        } catch (IOException failure) {
            throw errors.of("delete", failure);
        }
    }

    private DiskDatabase base(long id) {
        return new DiskDatabase(errors, new File(directory, fileName(id)), values, context.appConfigs(), meters);
    }

    private String fileName(long id) {
        return name + "." + id * segmentMs;
    }

    /// Returns the earliest time that is within the retention.
    long live() {
        return (CommittedReads.areRequested() ? committedMs : observedMs) - shownMs;
    }

    /// Advances the store's observed stream time.
    void observe(long time) {
        if (time > observedMs) observedMs = time;
    }

    /// Advances the store's observed stream time, and expires the segments that are out of retention.
    ///
    /// @return the segment for this time, created if necessary; null if it has expired
    DiskDatabase at(long time) {
        observe(time);
        long oldest = Math.floorDiv(observedMs - retentionMs, segmentMs);
        while (!segments.isEmpty() && segments.firstKey() < oldest) expire(segments.firstKey());
        long id = Math.floorDiv(time, segmentMs);
        if (id < oldest) return null;
        DiskDatabase segment = segments.get(id);
        if (segment == null) {
            segment = base(id);
            try {
                DiskRules.begin(context, segment, offsets);
                segment.noteLayout(layout);
            } catch (RuntimeException failure) {
                throw DiskRules.abandoned(segment, failure);
            }
            segments.put(id, segment);
            uncommitted.add(id);
        }
        return segment;
    }

    /// Expires a segment. One with committed data is kept until the next commit. A newer one is deleted right away,
    /// because a single commit interval can cover years of a topic's history.
    private void expire(long id) {
        DiskDatabase segment = segments.get(id);
        expired.put(id, segment);
        segments.remove(id);
        boolean isNew = uncommitted.remove(id);
        if (!DiskRules.hasCommits(context) || isNew && !segment.hasOpenIterators()) expired.remove(id).destroy();
    }

    /// Returns the end time of the newest segment, or -1 if there is none.
    long latest() {
        return segments.isEmpty() ? -1 : Times.sum(segments.lastKey() * segmentMs, segmentMs - 1);
    }

    /// The database that has entries of this time; null if there is none.
    DiskDatabase find(long time) {
        return time < live() ? null : shown().get(Math.floorDiv(time, segmentMs));
    }

    private NavigableMap<Long, DiskDatabase> shown() {
        return CommittedReads.areRequested() ? all() : segments;
    }

    /// Entries of all databases that may have entries of these times, one after the other.
    KeyValueIterator<Bytes, byte[]> range(
            long timeFrom, long timeTo, byte[] from, byte[] to, boolean backwards) {
        long first = Math.floorDiv(Math.max(timeFrom, 0), segmentMs);
        long last = Math.floorDiv(timeTo, segmentMs);
        if (last < first) return new StoreEntries<>(Collections.emptyIterator());
        NavigableMap<Long, DiskDatabase> part = shown().subMap(first, true, last, true);
        List<Supplier<KeyValueIterator<Bytes, byte[]>>> parts = new ArrayList<>();
        for (DiskDatabase each : (backwards ? part.descendingMap() : part).values()) {
            parts.add(() -> range(each, from, to, backwards));
        }
        return new ChainedIterator<>(parts);
    }

    /// A database may expire before an iterator gets to it.
    private KeyValueIterator<Bytes, byte[]> range(DiskDatabase segment, byte[] from, byte[] to, boolean backwards) {
        try {
            return segment.range(from, to, backwards);
        } catch (InvalidStateStoreException closed) {
            if (!isOpen) throw closed;
            return new StoreEntries<>(Collections.emptyIterator());
        }
    }

    @Override
    public void flush() {
        for (DiskDatabase each : segments.values()) each.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        synchronized (progress) {
            Position position = progress.position();
            for (DiskDatabase each : segments.values()) each.commit(changelogOffsets, position);
            if (!changelogOffsets.isEmpty()) offsets = Map.copyOf(changelogOffsets);
            committedMs = observedMs;
            progress.committed(position);
        }
        uncommitted.clear();
        while (!expired.isEmpty()) expired.pollFirstEntry().getValue().destroy();
    }

    @Override
    public void restored(Map<TopicPartition, Long> changelogOffsets) {
        commit(changelogOffsets);
    }

    @Override
    public void discard() {
        segments.putAll(expired);
        expired.clear();
        observedMs = committedMs;
        for (DiskDatabase each : segments.values()) each.discard();
    }

    /// Returns all segments by id, including expired ones that the next commit deletes.
    private NavigableMap<Long, DiskDatabase> all() {
        NavigableMap<Long, DiskDatabase> all = new TreeMap<>(segments);
        all.putAll(expired);
        return all;
    }

    @Override
    public long uncommittedBytes() {
        long bytes = 0;
        for (DiskDatabase each : segments.values()) bytes += each.uncommittedBytes();
        for (DiskDatabase each : expired.values()) bytes += each.uncommittedBytes();
        return bytes;
    }

    @Override
    public boolean hasOnlyCommitted() {
        return all().values().stream().allMatch(DiskDatabase::hasOnlyCommitted);
    }

    @Override
    public void hurry() {
        all().values().forEach(DiskDatabase::hurry);
    }

    @Override
    public void verify() {
        all().values().forEach(DiskDatabase::verify);
    }

    @Override
    public Path directory() {
        return directory.toPath();
    }

    /// Snapshots the segments while commits continue. That is safe: a segment created after the last pass holds only
    /// records after the snapshot's lowest offset, and a segment deleted meanwhile held only expired ones.
    @Override
    public void snapshot(Path to) {
        try {
            Files.createDirectories(to);
        } catch (IOException failed) {
            throw new ProcessorStateException("Could not make a snapshot of store " + name + ": " + failed, failed);
        }
        Set<Long> seen = new HashSet<>();
        boolean hasFoundMore;
        do {
            hasFoundMore = false;
            for (Map.Entry<Long, DiskDatabase> each : all().entrySet()) {
                if (!seen.add(each.getKey())) continue;
                hasFoundMore = true;
                try {
                    each.getValue().snapshot(to.resolve(fileName(each.getKey())));
                } catch (InvalidStateStoreException closed) {
                    if (!isOpen) throw closed;
                }
            }
        } while (hasFoundMore);
        if (!isOpen) throw new InvalidStateStoreException("Store " + name + " is currently closed");
    }

    /// Returns the lowest saved offset among the segments, or null if there are none or one has no offset.
    @Override
    public Long committedOffset(TopicPartition changelog) {
        Long least = null;
        for (DiskDatabase each : segments.values()) {
            Long offset = each.committedOffset(changelog);
            if (offset == null) return null;
            if (least == null || offset < least) least = offset;
        }
        return least;
    }

    @Override
    public void close() {
        end(DiskDatabase::close);
    }

    @Override
    public void abandon() {
        end(DiskDatabase::abandon);
    }

    private void end(Consumer<DiskDatabase> how) {
        isOpen = false;
        RuntimeException first = null;
        for (DiskDatabase each : all().values()) {
            try {
                how.accept(each);
            } catch (RuntimeException failure) {
                // Keep closing the other segments, which would otherwise stay locked until the process exits.
                if (first == null) first = failure;
            }
        }
        segments.clear();
        expired.clear();
        if (first != null) throw first;
    }

    @Override
    public StorePosition progress() {
        return progress;
    }
}
