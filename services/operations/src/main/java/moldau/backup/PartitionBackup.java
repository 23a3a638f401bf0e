package moldau.backup;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.RecordFile;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.PartitionLeader;
import moldau.client.engine.stored.StoredBatches;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.inventory.MissedDeletions;

/// Copies the batches of one partition that the last backup does not have. Records in remote storage come the
/// same way as local ones.
final class PartitionBackup {
    /// A last file below this size is written again with the new batches, so that slow partitions have few files.
    private static final int SMALL_FILE_BYTES = 1 << 20;
    /// How often the end offset may be extended because of compaction, so that a backup that is slower than the cleaner
    /// still ends.
    private static final int EXTENSIONS_MAX = 10;
    private static final int FRESH_STARTS_MAX = 3;

    private final BackupStore store;
    private final ClusterAdmin admin;
    private final StoredBatches log;
    private final PartitionLeader leader;
    private final TopicPartition name;
    private final long backupMs;
    private final Consumer<String> notes;
    private final Consumer<Partition> progress;
    private final List<RecordFile> files = new ArrayList<>();
    /// The earlier copy that this one extends; null if it begins at the log start offset.
    private Partition continued;
    private long start;
    private long beganMs;
    private long position;
    private int lastEpoch = -1;
    /// The high watermark of the last fetch that showed compaction. What replaced the removed records lies below it.
    private long replacedBelow;
    private final MissedDeletions deletions = new MissedDeletions();
    /// Whether compaction has removed a tombstone or transaction marker that already copied records may need. The copy
    /// then restarts.
    private boolean isSpoiled;
    private boolean hasUnexplainedGap;
    private int freshStarts;
    private QuietPartitions quiet = QuietPartitions.NONE;

    /// @param backupMs when the backup began
    /// @param progress gets the copy so far whenever a file is full
    PartitionBackup(BackupStore store, ClusterAdmin admin, TopicPartition name, Uuid topicId, Consumer<String> notes,
            long backupMs, Consumer<Partition> progress) {
        this.backupMs = backupMs;
        this.store = store;
        this.admin = admin;
        this.log = new StoredBatches(admin, name, topicId);
        this.leader = new PartitionLeader(admin, name, topicId);
        this.name = name;
        this.notes = notes;
        this.progress = progress;
    }

    /// Lets the copy use what the leader has already answered.
    void use(QuietPartitions answers) {
        quiet = answers;
    }

    /// @param stem the beginning of the keys of new files
    /// @param before what the last backup has; null to copy everything
    /// @param leastEnd where the log ended in the backup's cut. Only the copy of a compacted log may end later.
    Partition copy(String stem, Partition before, long first, long leastEnd, boolean isCompacted) {
        long end = leastEnd;
        start = first;
        position = first;
        lastEpoch = -1;
        beganMs = admin.wallMs();
        continued = before != null && continues(before, end) && !wouldCarryDeleted(before) ? before : null;
        if (continued != null) {
            before.files().stream().filter(each -> each.end() > first).forEach(files::add);
            position = before.end();
            lastEpoch = before.lastEpoch();
        }
        try (var writer = new RecordFileWriter(store, stem)) {
            if (position < end && !takeOverSmallFile(writer)) return copy(stem, null, first, end, isCompacted);
            if (isCompacted) end = fetchAllKeys(end, writer);
            else fetchUpTo(end, writer);
            // Where the broker does not tell what it has removed, any missing record may have been a tombstone.
            isSpoiled |= isCompacted && hasUnexplainedGap && continued != null && continued.fullMs() < backupMs;
            if (isSpoiled) {
                discard(writer);
                return copy(stem + "again-", null, start, leastEnd, isCompacted);
            }
            assert position >= end && end >= leastEnd : name + " is at " + position + " of " + end + ", " + leastEnd;
            return copied(end, writer);
        }
    }

    private void discard(RecordFileWriter writer) {
        writer.close();
        writer.finish().forEach(each -> store.delete(each.key()));
        if (++freshStarts > FRESH_STARTS_MAX) {
            throw BackupFailure.refused("compaction keeps removing tombstones of " + name + " before they are copied."
                    + " Raise its delete.retention.ms");
        }
        files.clear();
        isSpoiled = false;
        replacedBelow = 0;
    }

    private Partition copied(long end, RecordFileWriter writer) {
        List<RecordFile> all = Stream.concat(files.stream(), writer.finish().stream()).toList();
        assert all.isEmpty() || all.getLast().end() <= end : name + " has " + all.getLast() + " beyond " + end;
        long bytes = all.stream().mapToLong(RecordFile::bytes).sum();
        long fullBytes = continued == null ? bytes : continued.fullBytes();
        long fullMs = continued == null ? beganMs : continued.fullMs();
        return new Partition(Math.min(start, end), end, lastEpoch, fullBytes, fullMs, all);
    }

    /// Whether the only file still needed is a small one that contains deleted records. Small files are rewritten into
    /// each new backup, which would keep those records indefinitely.
    private boolean wouldCarryDeleted(Partition before) {
        List<RecordFile> left = before.files().stream().filter(each -> each.end() > start).toList();
        return start > before.start() && left.size() == 1 && left.getFirst().bytes() < SMALL_FILE_BYTES;
    }

    /// Whether the log continues the last backup's copy without a gap or a truncation.
    private boolean continues(Partition before, long end) {
        if (before.end() < start) {
            notes.accept("Offsets " + before.end() + " to " + (start - 1) + " of " + name
                    + " were deleted before any backup had them.");
        }
        if (before.end() <= start || before.start() > start) return false;
        if (before.end() <= end && (before.lastEpoch() < 0 || endOf(before.lastEpoch()) >= before.end())) return true;
        notes.accept(name + " was truncated since the last backup, so it is copied again.");
        return false;
    }

    private long endOf(int epoch) {
        assert epoch >= 0 : name + " has no epoch to ask for";
        if (quiet.endOf(name, epoch) instanceof Long end) return end;
        return leader.ask(admin.offsets().epochEndRequest(name, epoch, -1)::awaitFrom);
    }

    /// @return false if the file is damaged
    private boolean takeOverSmallFile(RecordFileWriter writer) {
        if (files.isEmpty() || files.getLast().bytes() >= SMALL_FILE_BYTES) return true;
        RecordFile last = files.removeLast();
        var pieces = new ArrayList<ByteBuffer>();
        try {
            store.read(last, pieces::add);
        } catch (BackupFailure damaged) {
            notes.accept(name + " is copied again, because " + damaged.getMessage() + ".");
            files.clear();
            return false;
        }
        pieces.forEach(each -> writer.write(each, last.end()));
        return true;
    }

    /// Compaction may remove a record during the backup because of one that came after `leastEnd`. A copy that ended
    /// there would lack the key altogether, so it goes on until it has the newer record.
    ///
    /// @return where the copy ends
    private long fetchAllKeys(long leastEnd, RecordFileWriter writer) {
        long end = leastEnd;
        fetchUpTo(end, writer);
        for (int i = 0; i < EXTENSIONS_MAX && replacedBelow > end; i++) {
            end = replacedBelow;
            fetchUpTo(end, writer);
        }
        if (replacedBelow > end && !isSpoiled) {
            notes.accept("The backup of " + name + " may lack keys, because compaction kept overtaking it.");
        }
        return end;
    }

    private void fetchUpTo(long end, RecordFileWriter writer) {
        while (position < end && !isSpoiled) {
            long before = position;
            try {
                StoredBatches.Fetched early = quiet.takeBatches(name, position);
                take(early == null ? log.fetch(position) : early, end, writer);
            } catch (Refused e) {
                if (e.code() != Errors.OFFSET_OUT_OF_RANGE) throw e;
                skipDeleted();
            } catch (Unreachable e) {
                if (!(e.getCause() instanceof StoredBatches.Withheld)) throw e;
                throw BackupFailure.refused(e.getMessage() + ". Its log says why. It may be unable to read them from"
                        + " remote storage, or a quota may hold them back");
            }
            assert position > before || isSpoiled : name + " stays at " + position;
        }
    }

    /// Skips to the log start offset, after retention has deleted records that were not copied yet.
    private void skipDeleted() {
        long first = admin.offsets().at(List.of(name), AdminOffsets.EARLIEST).get(name);
        if (first <= position) {
            throw BackupFailure.refused(name + " was truncated during the backup. Run the backup again");
        }
        notes.accept("Offsets " + position + " to " + (first - 1) + " of " + name + " were deleted during the backup.");
        start = first;
        position = first;
    }

    private void take(StoredBatches.Fetched answer, long end, RecordFileWriter writer) {
        if (position == start) deletions.forgive(answer.logState());
        MissedDeletions.Verdict missed = deletions.check(answer.logState(), position);
        isSpoiled = missed == MissedDeletions.Verdict.SOME;
        if (isSpoiled) return;
        ByteBuffer records = answer.bytes();
        Batches batches = answer.batches();
        int from = -1;
        int to = 0;
        long written = position;
        while (position < end && batches.next()) {
            Batch batch = batches.batch();
            if (batch.lastOffset() < position) continue;
            if (batch.baseOffset() > position || batch.recordCount() <= batch.lastOffsetDelta()) {
                replacedBelow = Math.max(replacedBelow, answer.highWatermark());
                hasUnexplainedGap |= missed == MissedDeletions.Verdict.UNKNOWN;
            }
            if (batch.lastOffset() >= end) {
                // Compaction has removed all between here and the end.
                position = end;
                break;
            }
            if (!batch.isIntact()) {
                throw BackupFailure.refused("the batch at offset " + batch.baseOffset() + " of " + name
                        + " is corrupt on its leader");
            }
            if (from < 0) from = batch.position();
            to = batch.position() + batch.size();
            position = batch.nextOffset();
            written = position;
            lastEpoch = batch.leaderEpoch();
        }
        assert written <= position && position <= end : name + " at " + written + ", " + position + " of " + end;
        if (from >= 0 && writer.write(records.slice(from, to - from), written)) {
            progress.accept(copied(written, writer));
        }
    }
}
