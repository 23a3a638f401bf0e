package moldau.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.key.Compaction;
import moldau.records.key.Fingerprint;
import moldau.replay.ReplayTally.Remark;
import moldau.wire.Errors;

/// Keeps a replay from undoing later writes in a compacted target. A first selection only names the keys that matter,
/// [#read] finds their last records, and a second selection gets the answers. So memory grows with the replay, and not
/// with the target.
final class CompactedKeys {
    private static final int KEY_HEAP_BYTES = 220;

    /// Where and when a record was first written.
    private record Version(TopicPartition partition, long offset, long timeMs) {
        boolean isAfter(Version other) {
            return partition != null && partition.equals(other.partition) ? offset > other.offset
                    : timeMs > other.timeMs;
        }
    }

    /// The last record of a key in the target.
    ///
    /// @param copiedFrom null unless a replay of the same topic has written it
    private record Last(Version version, long value, RecordSet.Member copiedFrom) {}

    private static final class Key {
        /// Null if the target does not have the key.
        private Last last;
        /// The newest record with this key that this replay or an earlier one sends.
        private Version sent;
        private boolean hasChanged;
    }

    private static final class Target {
        /// By their fingerprints.
        private final Map<Long, Key> keys = new HashMap<>();
        private Map<TopicPartition, Long> ends;
        private boolean wasEmpty;
        /// The offsets that have no record any more, as compaction leaves them.
        private long gaps;
        private boolean isClosed;
    }

    private final ClusterAdmin admin;
    private final Replay.Readers readers;
    private final ReplayTargets topics;
    private final String source;
    private final DeadLetterSigns signs;
    private final LongConsumer memory;
    private final Map<String, Target> targets = new HashMap<>();
    private boolean isRead;

    CompactedKeys(
            ClusterAdmin admin, Replay.Readers readers, ReplayTargets topics, String source, LongConsumer memory) {
        this.admin = admin;
        this.readers = readers;
        this.topics = topics;
        this.source = source;
        this.signs = new DeadLetterSigns(source);
        this.memory = memory;
    }

    boolean isRead() {
        return isRead;
    }

    /// @param firstMs gives the timestamp with which the record was first written, or -1
    /// @return null if the record may be sent, and always before [#read]
    Remark obstacle(ReplayRecord record, String name, LongSupplier firstMs) {
        if (record.content().key() == null || topics.compaction(name) == Compaction.OFF) return null;
        Target target = targets.computeIfAbsent(name, this::begin);
        // A plain copy into a new topic keeps its order, and may have too many keys to remember.
        if (record.letter() == null && target.wasEmpty) return null;
        Key key = key(record, name);
        if (!isRead) {
            if (key == null) memory.accept(KEY_HEAP_BYTES);
            target.keys.putIfAbsent(Fingerprint.of(record.content().key()), new Key());
            return null;
        }
        if (key == null || target.isClosed) return Remark.UNCOMPARED;
        Version version = version(record, firstMs);
        Remark remark = record.origin() != null && record.origin().topic().equals(name)
                ? inOwnTopic(record, version, key.last) : inOtherTopic(record, version, key, name);
        return remark != null && topics.compaction(name) == Compaction.UNKNOWN ? Remark.UNCOMPARED : remark;
    }

    /// In its own topic, a record may only repeat the key's value. Compaction removes a tombstone after the values
    /// before it, so a key that is missing was deleted.
    private static Remark inOwnTopic(ReplayRecord record, Version version, Last last) {
        byte[] value = record.content().value();
        // Spring serializes a dead letter's value anew, so its original is known by its place.
        boolean isCurrent =
                last == null ? value == null : last.value == Fingerprint.of(value) || last.version.equals(version);
        return isCurrent ? null : Remark.SUPERSEDED;
    }

    /// In another topic, time decides. A replay's copy has the time of that replay, so its source decides for it.
    private Remark inOtherTopic(ReplayRecord record, Version version, Key key, String name) {
        if (key.sent != null && key.sent.isAfter(version)) return Remark.SUPERSEDED;
        Last last = key.last;
        if (last == null) {
            boolean mayBeDeleted = targets.get(name).gaps > 0 && record.content().value() != null
                    && System.currentTimeMillis() - version.timeMs >= topics.tombstoneMs(name);
            return mayBeDeleted ? Remark.UNCOMPARED : null;
        }
        // An unknown library may have written its dead letter long after the record, and so after a newer value.
        if (version.timeMs < 0 || record.letter() == null && signs.areOn(record.stored())) {
            return last.value == Fingerprint.of(record.content().value()) ? null : Remark.UNCOMPARED;
        }
        if (version.timeMs > last.version.timeMs) return null;
        if (last.copiedFrom == null) return Remark.SUPERSEDED;
        if (last.copiedFrom.partition() != record.stored().partition()) {
            return key.sent == null ? Remark.UNCOMPARED : null;
        }
        return last.copiedFrom.offset() <= record.stored().offset() ? null : Remark.SUPERSEDED;
    }

    void noteSent(ReplayRecord record, String target, LongSupplier firstMs) {
        if (!(key(record, target) instanceof Key key)) return;
        Version version = version(record, firstMs);
        if (key.sent == null || version.isAfter(key.sent)) key.sent = version;
    }

    /// Whether [#readNew] has met the record's key.
    boolean hasChanged(ReplayRecord record, String target) {
        return key(record, target) instanceof Key key && key.hasChanged;
    }

    private Key key(ReplayRecord record, String target) {
        byte[] key = record.content().key();
        return key == null || !targets.containsKey(target) ? null : targets.get(target).keys.get(Fingerprint.of(key));
    }

    private static Version version(ReplayRecord record, LongSupplier firstMs) {
        long offset = record.letter() == null ? record.stored().offset() : record.letter().offset();
        return new Version(record.origin(), offset, firstMs.getAsLong());
    }

    private Target begin(String name) {
        var target = new Target();
        target.ends = admin.offsets().at(admin.topics().partitions(name), AdminOffsets.LATEST);
        target.wasEmpty = target.ends.values().stream().allMatch(end -> end == 0);
        return target;
    }

    /// Finds the last record of each key that [#obstacle] was asked about.
    ///
    /// @param check runs for each record that is read, and may throw
    /// @return false if there is no such key
    boolean read(Runnable check) {
        isRead = true;
        targets.values().removeIf(each -> each.keys.isEmpty());
        for (Target target : targets.values()) {
            target.gaps = target.ends.values().stream().mapToLong(Long::longValue).sum();
            RangeReader.Taker taker = record -> {
                check.run();
                see(target, record);
            };
            try {
                Map<TopicPartition, Long> stable = new HashMap<>(target.ends);
                readers.source().consumer().endOffsets(target.ends.keySet())
                        .forEach((each, end) -> stable.merge(each, end, Math::min));
                read(readers.source(), admin.offsets().at(stable.keySet(), AdminOffsets.EARLIEST), stable, taker);
                // What an open transaction has written, or hides, may be the key's newer value.
                read(readers.lookups(), stable, target.ends, taker);
            } catch (Refused refused) {
                if (refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) throw refused;
                target.isClosed = true;
            }
        }
        return !targets.isEmpty();
    }

    /// Notes the keys that were written since [#read], as while the user looked at the preview.
    void readNew() {
        for (Target target : targets.values()) {
            if (target.isClosed) continue;
            read(readers.lookups(), target.ends, admin.offsets().at(target.ends.keySet(), AdminOffsets.LATEST), it -> {
                if (target.keys.get(Fingerprint.of(it.key())) instanceof Key key) key.hasChanged = true;
            });
        }
    }

    private static void read(RangeReader reader, Map<TopicPartition, Long> from, Map<TopicPartition, Long> before,
            RangeReader.Taker taker) {
        List<RangeReader.Range> ranges = from.keySet().stream().filter(each -> from.get(each) < before.get(each))
                .map(each -> new RangeReader.Range(each, from.get(each), before.get(each))).toList();
        reader.read(ranges, () -> false, taker);
    }

    private void see(Target target, Received record) {
        target.gaps--;
        if (!(target.keys.get(Fingerprint.of(record.key())) instanceof Key key)) return;
        var version = new Version(
                new TopicPartition(record.topic(), record.partition()), record.offset(), record.timestampMs());
        if (key.last != null && key.last.version.isAfter(version)) return;
        key.last = new Last(version, Fingerprint.of(record.value()), ReplayMark.copiedFrom(source, record));
    }
}
