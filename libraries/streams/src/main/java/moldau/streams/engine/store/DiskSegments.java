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

/// Databases for stretches of time, in `<task>/<store>/<store>.<start ms>`, so that old entries
/// leave with their files.
///
/// Each names the offset of the last commit, also if that had nothing for it. A process that ends between two of them
/// leaves some a commit ahead, and the store goes on from the least offset: the same entries are put once more.
final class DiskSegments implements DiskDatabases {
    private final String name;
    private final long retentionMs;
    private final long segmentMs;
    /// What decides in which database an entry lies, and under which key. Each database has it as a note.
    private final String layout;
    /// How old entries may be that are shown.
    private final long shownMs;
    private final ConcurrentSkipListMap<Long, DiskBase> segments = new ConcurrentSkipListMap<>();
    /// Too old by a time that is not committed yet: if the work is done again, it needs them.
    private final ConcurrentSkipListMap<Long, DiskBase> expired = new ConcurrentSkipListMap<>();
    /// Made since the last commit. They have nothing that a query of committed state or a restart needs.
    private final Set<Long> uncommitted = new HashSet<>();
    private final StorePosition progress = new StorePosition();
    private StateStoreContext context;
    private File directory;
    private DiskValues values;
    private volatile long observedMs = -1;
    private volatile long committedMs = -1;
    /// Of the last commit, as far as they are known.
    private Map<TopicPartition, Long> offsets = Map.of();
    private volatile boolean isOpen;
    private DiskMeters meters;
    private DiskErrors errors;

    /// @param showsLast whether entries are shown that are exactly as old as the retention, as
    ///     those of windows ordered by time are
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
            // The reason goes last, so that it is found again if the process ends meanwhile.
            segments.values().stream().sorted(Comparator.comparing(DiskBase::isUncertain)).toList()
                    .forEach(DiskBase::destroy);
            segments.clear();
        }
        for (DiskBase each : segments.values()) {
            progress.merge(each.position());
            DiskRules.begin(context, each, Map.of());
            each.noteLayout(layout);
        }
    }

    /// Opens those of the databases that begin where a segment does.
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
            DiskBase segment = DiskRules.openChecked(new File(directory, each), recovery, errors, () -> base(id));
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

    private DiskBase base(long id) {
        return new DiskBase(errors, new File(directory, fileName(id)), values, context.appConfigs(), meters);
    }

    private String fileName(long id) {
        return name + "." + id * segmentMs;
    }

    /// The first time that is not too old.
    long live() {
        return (CommittedReads.areAsked() ? committedMs : observedMs) - shownMs;
    }

    /// Moves the store's time on.
    void observe(long time) {
        if (time > observedMs) observedMs = time;
    }

    /// Moves the store's time on, and gives up databases that nobody may read any more.
    ///
    /// @return the database for entries of this time; null if they are too old
    DiskBase at(long time) {
        observe(time);
        long oldest = Math.floorDiv(observedMs - retentionMs, segmentMs);
        while (!segments.isEmpty() && segments.firstKey() < oldest) expire(segments.firstKey());
        long id = Math.floorDiv(time, segmentMs);
        if (id < oldest) return null;
        DiskBase segment = segments.get(id);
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

    /// One commit may cover years of a topic's history, so only what an earlier commit wrote waits for the next one.
    private void expire(long id) {
        DiskBase segment = segments.get(id);
        expired.put(id, segment);
        segments.remove(id);
        boolean isNew = uncommitted.remove(id);
        if (!DiskRules.hasCommits(context) || isNew && !segment.hasOpenIterators()) expired.remove(id).destroy();
    }

    /// The last time that the last database is for; -1 if there is none.
    long latest() {
        return segments.isEmpty() ? -1 : Times.sum(segments.lastKey() * segmentMs, segmentMs - 1);
    }

    /// The database that has entries of this time; null if there is none.
    DiskBase find(long time) {
        return time < live() ? null : shown().get(Math.floorDiv(time, segmentMs));
    }

    private NavigableMap<Long, DiskBase> shown() {
        return CommittedReads.areAsked() ? all() : segments;
    }

    /// Entries of all databases that may have entries of these times, one after the other.
    KeyValueIterator<Bytes, byte[]> range(
            long timeFrom, long timeTo, byte[] from, byte[] to, boolean backwards) {
        long first = Math.floorDiv(Math.max(timeFrom, 0), segmentMs);
        long last = Math.floorDiv(timeTo, segmentMs);
        if (last < first) return new StoreEntries<>(Collections.emptyIterator());
        NavigableMap<Long, DiskBase> part = shown().subMap(first, true, last, true);
        List<Supplier<KeyValueIterator<Bytes, byte[]>>> parts = new ArrayList<>();
        for (DiskBase each : (backwards ? part.descendingMap() : part).values()) {
            parts.add(() -> range(each, from, to, backwards));
        }
        return new Chained<>(parts);
    }

    /// A database may expire before an iterator gets to it.
    private KeyValueIterator<Bytes, byte[]> range(DiskBase segment, byte[] from, byte[] to, boolean backwards) {
        try {
            return segment.range(from, to, backwards);
        } catch (InvalidStateStoreException closed) {
            if (!isOpen) throw closed;
            return new StoreEntries<>(Collections.emptyIterator());
        }
    }

    @Override
    public void flush() {
        for (DiskBase each : segments.values()) each.flush();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        synchronized (progress) {
            Position position = progress.position();
            for (DiskBase each : segments.values()) each.commit(changelogOffsets, position);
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
        for (DiskBase each : segments.values()) each.discard();
    }

    /// By their stretch of time, with those that are about to go.
    private NavigableMap<Long, DiskBase> all() {
        NavigableMap<Long, DiskBase> all = new TreeMap<>(segments);
        all.putAll(expired);
        return all;
    }

    @Override
    public long uncommittedBytes() {
        long bytes = 0;
        for (DiskBase each : segments.values()) bytes += each.uncommittedBytes();
        for (DiskBase each : expired.values()) bytes += each.uncommittedBytes();
        return bytes;
    }

    @Override
    public boolean hasOnlyCommitted() {
        return all().values().stream().allMatch(DiskBase::hasOnlyCommitted);
    }

    @Override
    public void hurry() {
        all().values().forEach(DiskBase::hurry);
    }

    @Override
    public void verify() {
        all().values().forEach(DiskBase::verify);
    }

    @Override
    public Path directory() {
        return directory.toPath();
    }

    /// Commits go on meanwhile. A database that is made after the last look has only what came after the first
    /// offset of the snapshot, and one that is deleted meanwhile only what has expired.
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
            for (Map.Entry<Long, DiskBase> each : all().entrySet()) {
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

    /// The largest offset that all know; null if there is no database.
    @Override
    public Long committedOffset(TopicPartition changelog) {
        Long least = null;
        for (DiskBase each : segments.values()) {
            Long offset = each.committedOffset(changelog);
            if (offset == null) return null;
            if (least == null || offset < least) least = offset;
        }
        return least;
    }

    @Override
    public void close() {
        end(DiskBase::close);
    }

    @Override
    public void abandon() {
        end(DiskBase::abandon);
    }

    private void end(Consumer<DiskBase> how) {
        isOpen = false;
        RuntimeException first = null;
        for (DiskBase each : all().values()) {
            try {
                how.accept(each);
            } catch (RuntimeException failure) {
                // The other databases would stay locked for as long as the process lives.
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
