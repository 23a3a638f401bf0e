package moldau.streams.engine.store;

import java.io.File;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.common.utils.Bytes;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;
import moldau.streams.state.KeyValueIterator;

/// Databases for stretches of time, in `<task>/<store>/<store>.<start ms>`, so that old entries
/// leave with their files.
final class DiskSegments {
    private final String name;
    private final long retentionMs;
    private final long segmentMs;
    /// How old entries may be that are shown.
    private final long shownMs;
    private final ConcurrentSkipListMap<Long, DiskBase> segments = new ConcurrentSkipListMap<>();
    private final StorePosition progress = new StorePosition();
    private StateStoreContext context;
    private File directory;
    private DiskValues values;
    private volatile long observedMs = -1;
    private boolean isGathering;
    private DiskMeters meters;

    /// @param showsLast whether entries are shown that are exactly as old as the retention, as
    ///     those of windows ordered by time are
    DiskSegments(
            String name, long retentionMs, long segmentMs, boolean showsLast) {
        this.shownMs = showsLast ? retentionMs : retentionMs - 1;
        this.name = name;
        this.retentionMs = retentionMs;
        this.segmentMs = segmentMs;
    }

    void open(StateStoreContext context, DiskValues values) {
        this.values = values;
        this.context = context;
        progress.follow(context, name);
        meters = new DiskMeters(context, name, segments::values);
        directory = new File(context.stateDir(), name);
        String[] found = directory.list();
        if (found == null) return;
        for (String each : found) {
            if (!each.startsWith(name + ".")) continue;
            String start = each.substring(name.length() + 1);
            if (!start.chars().allMatch(Character::isDigit)) continue;
            long id = Long.parseLong(start) / segmentMs;
            segments.put(id, base(id));
        }
        if (segments.values().stream().anyMatch(each -> DiskRules.mustBeWiped(context, each))) {
            for (DiskBase each : segments.values()) each.destroy();
            segments.clear();
        }
        for (DiskBase each : segments.values()) {
            progress.merge(each.position());
            each.begin();
        }
    }

    private DiskBase base(long id) {
        return new DiskBase(name, new File(directory, name + "." + id * segmentMs), values,
                context.appConfigs(), meters);
    }

    /// The first time that is not too old.
    long live() {
        return observedMs - shownMs;
    }

    /// Moves the store's time on, and deletes databases that nobody may read any more.
    ///
    /// @return the database for entries of this time; null if they are too old
    DiskBase at(long time) {
        if (time > observedMs) observedMs = time;
        long oldest = Math.floorDiv(observedMs - retentionMs, segmentMs);
        while (!segments.isEmpty() && segments.firstKey() < oldest) {
            segments.pollFirstEntry().getValue().destroy();
        }
        long id = Math.floorDiv(time, segmentMs);
        if (id < oldest) return null;
        DiskBase segment = segments.get(id);
        if (segment == null) {
            segment = base(id);
            segment.begin();
            if (isGathering) segment.gather();
            segments.put(id, segment);
        }
        return segment;
    }

    /// The database that has entries of this time; null if there is none.
    DiskBase find(long time) {
        return time < live() ? null : segments.get(Math.floorDiv(time, segmentMs));
    }

    /// Entries of all databases that may have entries of these times, one after the other.
    KeyValueIterator<Bytes, byte[]> range(
            long timeFrom, long timeTo, byte[] from, byte[] to, boolean backwards) {
        long first = Math.floorDiv(Math.max(timeFrom, 0), segmentMs);
        long last = Math.floorDiv(timeTo, segmentMs);
        if (last < first) return new StoreEntries<>(Collections.emptyIterator());
        ConcurrentNavigableMap<Long, DiskBase> part = segments.subMap(first, true, last, true);
        List<Supplier<KeyValueIterator<Bytes, byte[]>>> parts = new ArrayList<>();
        for (DiskBase each : (backwards ? part.descendingMap() : part).values()) {
            parts.add(() -> each.range(from, to, backwards));
        }
        return new Chained<>(parts);
    }

    void gather() {
        isGathering = true;
        for (DiskBase each : segments.values()) each.gather();
    }

    void apply() {
        isGathering = false;
        for (DiskBase each : segments.values()) each.apply();
    }

    void flush() {
        for (DiskBase each : segments.values()) each.flush();
    }

    void commit(Map<TopicPartition, Long> changelogOffsets) {
        for (DiskBase each : segments.values()) each.commit(changelogOffsets, position());
    }

    /// The largest offset that all know; null if there is no database.
    Long committedOffset(TopicPartition changelog) {
        Long least = null;
        for (DiskBase each : segments.values()) {
            Long offset = each.committedOffset(changelog);
            if (offset == null) return null;
            if (least == null || offset < least) least = offset;
        }
        return least;
    }

    void close() {
        for (DiskBase each : segments.values()) each.close();
        segments.clear();
    }

    void abandon() {
        for (DiskBase each : segments.values()) each.abandon();
        segments.clear();
    }

    StorePosition progress() {
        return progress;
    }

    Position position() {
        return progress.position();
    }
}
