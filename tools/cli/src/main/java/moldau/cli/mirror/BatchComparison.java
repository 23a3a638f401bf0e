package moldau.cli.mirror;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// Compares one range of offsets in two logs. Batches with equal checksums are not unpacked. The two clusters compact
/// at different times, so in a compacted topic the records that both still have are compared one by one.
final class BatchComparison {
    private static final int ONLY_HERE_MAX = 500_000;

    private final boolean isCompacted;
    /// The offsets of target records that the source has compacted away and that no later target record replaces, by
    /// key digest. At most [#ONLY_HERE_MAX] keys are tracked.
    private final Map<UUID, Long> onlyHere = new HashMap<>();
    private long equal;
    private long oneSided;
    private String difference = "";

    private BatchComparison(boolean isCompacted) {
        this.isCompacted = isCompacted;
    }

    /// Each supplier gives its batches in order, and then null.
    static BatchComparison of(Supplier<Batch> source, Supplier<Batch> target, boolean isCompacted) {
        var comparison = new BatchComparison(isCompacted);
        Batch theirs = source.get();
        Batch ours = target.get();
        while ((theirs != null || ours != null) && comparison.difference.isEmpty()) {
            int order = theirs == null ? 1 : ours == null ? -1 : Long.compare(theirs.lastOffset(), ours.lastOffset());
            if (isCompacted && order != 0 && wereOneMessageSet(theirs, ours)) order = 0;
            comparison.compare(order <= 0 ? theirs : null, order >= 0 ? ours : null);
            if (order <= 0) theirs = source.get();
            if (order >= 0) ours = target.get();
        }
        return comparison;
    }

    /// A compressed message of the formats 0 and 1 does not keep its last offset when compaction removes that record.
    private static boolean wereOneMessageSet(Batch theirs, Batch ours) {
        if (theirs == null || ours == null || !theirs.isLegacy() && !ours.isLegacy()) return false;
        return theirs.isIntact() && ours.isIntact()
                && !Collections.disjoint(checksums(theirs).keySet(), checksums(ours).keySet());
    }

    /// Returns the number of records, markers included, that are equal on both sides.
    long equal() {
        return equal;
    }

    /// Returns the number of records of a compacted topic that only one side has.
    long oneSided() {
        return oneSided;
    }

    /// Returns the offset of a record that is its key's latest on the target, although the source has compacted it
    /// away. That means the key's tombstone was never copied. Returns -1 if there is no such record.
    long undeleted() {
        return onlyHere.values().stream().min(Long::compare).orElse(-1L);
    }

    /// Returns the first difference; empty if there is none.
    String difference() {
        return difference;
    }

    private void compare(Batch theirs, Batch ours) {
        if (theirs != null && !theirs.isIntact() || ours != null && !ours.isIntact()) {
            boolean isHere = ours != null && !ours.isIntact();
            difference = "the batch at offset " + (isHere ? ours : theirs).baseOffset() + " is corrupt " + side(isHere);
        } else if (theirs != null && ours != null && theirs.crc() == ours.crc()) {
            equal += ours.isLegacy() ? checksums(ours).size() : ours.recordCount();
            if (!onlyHere.isEmpty()) followKeys(ours, _ -> true);
        } else {
            SortedMap<Long, Long> atSource = checksums(theirs);
            compareRecords(atSource, checksums(ours));
            if (isCompacted && ours != null) followKeys(ours, atSource::containsKey);
        }
    }

    /// Tracks the keys whose latest value exists only on the target. Transactional records are not flagged, because the
    /// source may have removed them as aborted.
    private void followKeys(Batch ours, LongPredicate isAtSource) {
        if (ours.isControl()) return;
        try (var records = new Records()) {
            for (records.over(ours); records.next(); ) {
                if (!records.hasKey()) continue;
                UUID key = UUID.nameUUIDFromBytes(records.keyBytes());
                onlyHere.remove(key);
                boolean isGone = records.hasValue() && !ours.isTransactional() && !isAtSource.test(records.offset());
                if (isGone && onlyHere.size() < ONLY_HERE_MAX) onlyHere.put(key, records.offset());
            }
        }
    }

    private void compareRecords(SortedMap<Long, Long> theirs, SortedMap<Long, Long> ours) {
        var offsets = new TreeSet<>(theirs.keySet());
        offsets.addAll(ours.keySet());
        for (long offset : offsets) {
            boolean isOnBoth = theirs.containsKey(offset) && ours.containsKey(offset);
            if (isOnBoth && theirs.get(offset).equals(ours.get(offset))) {
                equal++;
            } else if (!isOnBoth && isCompacted) {
                oneSided++;
            } else {
                difference = "the record at offset " + offset
                        + (isOnBoth ? " differs" : " exists only " + side(ours.containsKey(offset)));
                return;
            }
        }
    }

    private static String side(boolean isHere) {
        return isHere ? "here" : "at the source";
    }

    private static SortedMap<Long, Long> checksums(Batch batch) {
        var all = new TreeMap<Long, Long>();
        if (batch == null) return all;
        try (var records = new Records()) {
            for (records.over(batch); records.next(); ) {
                var sum = new CRC32C();
                sum.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(records.timestamp())
                        .putLong(batch.producerId()).flip());
                add(sum, records.keyBytes());
                add(sum, records.valueBytes());
                for (Header each : records.headers()) {
                    add(sum, each.key().getBytes(StandardCharsets.UTF_8));
                    sum.update(each.value() == null ? ByteBuffer.allocate(1) : each.value().duplicate());
                }
                all.put(records.offset(), sum.getValue());
            }
        }
        return all;
    }

    private static void add(CRC32C sum, byte[] field) {
        sum.update(ByteBuffer.allocate(Integer.BYTES).putInt(field == null ? -1 : field.length).flip());
        if (field != null) sum.update(field);
    }
}
