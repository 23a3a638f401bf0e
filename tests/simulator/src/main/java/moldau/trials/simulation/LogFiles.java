package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.Malformed;
import moldau.base.sim.SimDisk;
import moldau.wire.WireReader;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;

/// The files of one log at one moment, by their names. Reading them does not disturb the run.
record LogFiles(SortedMap<String, ByteBuffer> files) {
    static LogFiles read(Machine machine, Machine.Home home) {
        return machine.look(() -> {
            var files = new TreeMap<String, ByteBuffer>();
            for (Path each : home.disk().list(home.directory())) {
                if (home.disk().isDirectory(each)) continue;
                try (Disk.File file = home.disk().open(each, Disk.Mode.READ)) {
                    var bytes = ByteBuffer.allocate((int) file.size());
                    file.read(0, bytes);
                    files.put(each.name(), bytes.flip());
                }
            }
            return new LogFiles(files);
        });
    }

    long bytes() {
        return files.values().stream().mapToLong(ByteBuffer::remaining).sum();
    }

    void writeTo(SimDisk disk, Path directory) {
        disk.createDirectory(directory);
        files.forEach((name, bytes) -> {
            try (Disk.File file = disk.open(directory.child(name), Disk.Mode.CREATE)) {
                file.write(0, bytes.duplicate());
            }
        });
    }

    /// The offset with which the name of a segment or a snapshot begins.
    static long offsetOf(String name) {
        return Long.parseLong(name.split("[-.]")[0]);
    }

    NavigableSet<Long> segmentBases() {
        return files.keySet().stream().filter(name -> name.endsWith(".log")).map(LogFiles::offsetOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// The offset after the intact batches with which a segment begins; `base` if its file is missing.
    long endOfSegment(long base) {
        long end = base;
        var all = new Batches().over(files.getOrDefault("%020d.log".formatted(base), ByteBuffer.allocate(0)));
        try {
            while (all.next() && all.batch().isIntact()) end = all.batch().nextOffset();
        } catch (Malformed _) {
            // The intact batches end here.
        }
        return end;
    }

    /// The offset of the last producer snapshot before `offset`, or 0 if there is none.
    long latestSnapshotBefore(long offset) {
        return files.keySet().stream().filter(name -> name.endsWith(".snapshot")).mapToLong(LogFiles::offsetOf)
                .filter(each -> each < offset).max().orElse(0);
    }

    /// The batches of the offsets from `from` to before `to`; null if a fault has damaged or removed some.
    ///
    /// @param cleanEnd below this offset, compaction may have left gaps
    List<Batch> batches(long from, long to, long cleanEnd) {
        var found = new ArrayList<Batch>();
        long next = from;
        for (String name : files.keySet()) {
            List<Batch> segment = name.endsWith(".log") ? batchesOf(name) : List.of();
            if (segment == null) return null;
            for (Batch each : segment) {
                if (each.lastOffset() < from || each.baseOffset() >= to) continue;
                boolean followsGap = each.baseOffset() > Math.max(next, cleanEnd) && each.recordCount() >= 0;
                if (followsGap || each.lastOffset() < next) return null;
                found.add(each);
                next = each.nextOffset();
            }
        }
        return next >= to ? found : null;
    }

    /// @return null if the file is damaged
    List<Batch> batchesOf(String name) {
        var found = new ArrayList<Batch>();
        ByteBuffer bytes = files.get(name);
        var all = new Batches().over(bytes);
        try {
            while (all.next()) {
                if (!all.batch().isIntact()) return null;
                found.add(new Batch().wrap(bytes, all.batch().position(), all.position()));
            }
        } catch (Malformed _) {
            return null;
        }
        return all.tailBytes() == 0 ? found : null;
    }

    /// Shows the value of each record that is no control record.
    static void forEachValue(List<Batch> batches, Consumer<WireReader> value) {
        try (var records = new Records()) {
            for (Batch each : batches) {
                if (each.isControl()) continue;
                for (records.over(each); records.next(); ) value.accept(new WireReader(records.value()));
            }
        }
    }
}
