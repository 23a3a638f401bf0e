package moldau.trials.past;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.log.SmallFile;
import moldau.wire.batch.Batch;

/// The files of one generated log, as Apache Kafka writes them. It uses nothing of `moldau.log`'s segments, so it has
/// no seals and does not share their mistakes.
final class PastFiles {
    private static final int INDEX_INTERVAL_BYTES = 256;
    private static final int ABORT_BYTES = Short.BYTES + 4 * Long.BYTES;

    private final Map<String, ByteArrayOutputStream> files = new TreeMap<>();
    /// The first offset of each leader epoch.
    private final Map<Integer, Long> epochs = new TreeMap<>();
    private long base;
    private int indexedPosition;
    private long indexedTimestampMs;
    /// The last batch of the current segment, or null. Timestamps never fall, so it has the largest.
    private Batch last;

    static String name(long offset, String suffix) {
        return String.format(Locale.ROOT, "%020d%s", offset, suffix);
    }

    void roll(long baseOffset) {
        indexTime();
        base = baseOffset;
        indexedPosition = 0;
        indexedTimestampMs = Batch.NO_TIMESTAMP;
        last = null;
        for (String suffix : new String[] {".log", ".index", ".timeindex"}) file(suffix);
    }

    long baseOffset() {
        return base;
    }

    void append(ByteBuffer bytes) {
        last = new Batch().wrap(bytes);
        if (!last.isLegacy()) epochs.putIfAbsent(last.leaderEpoch(), last.baseOffset());
        int position = file(".log").size();
        if (position - indexedPosition > INDEX_INTERVAL_BYTES) {
            write(".index", ByteBuffer.allocate(2 * Integer.BYTES).putInt(relativeOffset()).putInt(position).flip());
            indexedPosition = position;
            indexTime();
        }
        write(".log", bytes);
    }

    /// The batch that was appended last aborts the only open transaction.
    void aborted(long firstOffset) {
        write(".txnindex", ByteBuffer.allocate(ABORT_BYTES).putShort((short) 0).putLong(last.producerId())
                .putLong(firstOffset).putLong(last.lastOffset()).putLong(last.nextOffset()).flip());
    }

    void writeTo(Disk disk, Path directory) {
        indexTime();
        disk.createDirectory(directory);
        files.forEach((name, bytes) -> {
            try (Disk.File file = disk.open(directory.child(name), Disk.Mode.CREATE)) {
                file.write(0, ByteBuffer.wrap(bytes.toByteArray()));
            }
        });
        if (!epochs.isEmpty()) writeCheckpoint(disk, directory.child("leader-epoch-checkpoint"), epochs);
    }

    static void writeCheckpoint(Disk disk, Path path, Map<?, Long> offsets) {
        var text = new StringBuilder("0\n" + offsets.size() + "\n");
        offsets.forEach((key, offset) -> text.append(key).append(' ').append(offset).append('\n'));
        SmallFile.replace(disk, path, text.toString());
    }

    private void indexTime() {
        if (last == null || last.maxTimestamp() <= indexedTimestampMs) return;
        indexedTimestampMs = last.maxTimestamp();
        write(".timeindex", ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(indexedTimestampMs)
                .putInt(relativeOffset()).flip());
    }

    private int relativeOffset() {
        return Math.toIntExact(last.lastOffset() - base);
    }

    private void write(String suffix, ByteBuffer bytes) {
        file(suffix).write(bytes.array(), 0, bytes.limit());
    }

    private ByteArrayOutputStream file(String suffix) {
        return files.computeIfAbsent(name(base, suffix), _ -> new ByteArrayOutputStream());
    }
}
