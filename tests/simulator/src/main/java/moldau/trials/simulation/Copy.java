package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.client.TopicPartition;
import moldau.wire.Uuid;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;

/// A partition as it lies in the files of one disk, read without anything of the node's.
///
/// @param records the numbers of our records, by offset
/// @param batches by their last offsets
/// @param end the offset after the last batch, or the base of the last segment if that is higher
record Copy(NavigableMap<Long, Long> records, NavigableMap<Long, Stored> batches, long end) {
    /// One batch.
    ///
    /// @param identity its CRC and its epoch
    record Stored(long baseOffset, long identity) {}

    /// As it is read on a machine, wherever it lies there.
    ///
    /// @param topic null for any of that name
    static Copy read(Machine machine, TopicPartition partition, Uuid topic) {
        return machine.look(() -> {
            Machine.Home home = machine.home(partition, topic);
            return read(home.disk(), home.directory());
        });
    }

    static Copy read(SimDisk disk, Path directory) {
        var reading = new Reading();
        for (Path each : disk.list(directory)) {
            if (each.name().endsWith(".log")) reading.segment(disk, each);
        }
        return new Copy(reading.records, reading.batches, reading.end);
    }

    /// The first offsets of the segments in a log's directory, in ascending order; none if it does not exist.
    static List<Long> segmentBases(SimDisk disk, Path directory) {
        return disk.list(directory).stream().map(Path::name).filter(name -> name.endsWith(".log"))
                .map(name -> Long.valueOf(name.substring(0, name.indexOf('.')))).sorted().toList();
    }

    private static final class Reading {
        private final Batches walk = new Batches();
        private final Records unpacking = new Records();
        private final NavigableMap<Long, Long> records = new TreeMap<>();
        private final NavigableMap<Long, Stored> batches = new TreeMap<>();
        private long end;

        void segment(SimDisk disk, Path path) {
            end = Math.max(end, LogFiles.offsetOf(path.name()));
            Disk.File file = disk.open(path, Disk.Mode.READ);
            ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
            file.close();
            walk.over(bytes.flip());
            while (walk.next() && !isTornTail(walk.batch())) batch(walk.batch());
        }

        /// Until a log is recovered after a power cut, it can end in stale bytes that resemble an earlier batch.
        private boolean isTornTail(Batch batch) {
            return (batch.baseOffset() < end || batch.isLegacy()) && !batch.isIntact();
        }

        private void batch(Batch batch) {
            long identity = batch.crc() ^ (long) batch.leaderEpoch() << 32;
            batches.put(batch.lastOffset(), new Stored(batch.baseOffset(), identity));
            if (!batch.isControl()) {
                for (unpacking.over(batch); unpacking.next(); ) {
                    long record = Tag.record(unpacking);
                    if (record >= 0) records.put(unpacking.offset(), record);
                }
            }
            end = batch.nextOffset();
        }
    }
}
