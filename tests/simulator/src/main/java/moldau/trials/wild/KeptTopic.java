package moldau.trials.wild;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.Path;
import moldau.base.Task;
import moldau.base.sim.Chance;
import moldau.wire.Errors;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;
import moldau.wire.batch.Records;
import moldau.wire.message.Api;
import moldau.wire.message.FetchResponse;
import moldau.wire.message.ProduceResponse;

/// A topic whose durations and sizes are so large that they mean "never", and a correct producer that writes to it.
/// Its sequences wrap, and some of its batches are large and compress fiftyfold (F97).
///
/// In the end the topic is read. It must have lost no record and no tombstone but those that compaction may remove,
/// have none twice, be compacted if its settings ask for that, and have rolled no segment too early (I88).
final class KeptTopic {
    private static final long[] NEVER = {Long.MAX_VALUE, Long.MAX_VALUE - 1, Long.MAX_VALUE / 2,
        Long.MAX_VALUE / 1000 + 1, Long.MAX_VALUE / 1_000_000 + 1};
    /// Far above the ids that the controller gives out.
    private static final long PRODUCER_ID = 1L << 40;
    private static final int KEYS = 5;
    private static final int PAUSE_MS = 250;
    private static final int DOCUMENT_BYTES = 10_000;
    private static final int COMPRESSION_RATIO = 50;
    private static final int DOCUMENTS_MAX = 300;
    private static final int FETCH_VERSION = 12;
    /// Recovery may begin a segment too, so a few are allowed where none is due.
    private static final int SEGMENTS_MAX = 5;

    private record Written(int key, boolean isTombstone) {}

    private enum Keeping { ALL_IN_ONE_SEGMENT, ALL, LAST_OF_EACH_KEY }

    private final WildCluster cluster;
    private final String name;
    private final Chance chance;
    private final WireClient client;
    private final Keeping keeping;
    private final TreeMap<Long, Written> acknowledged = new TreeMap<>();
    private final Map<Long, Written> read = new HashMap<>();
    private int sequence;
    private int batches;
    private int keys = KEYS;
    private int documents;
    /// How many batches are still to be written; negative while faults happen.
    private int batchesLeft = -1;
    private String missing;

    KeptTopic(WildCluster cluster, int number) {
        this.cluster = cluster;
        this.name = WildTopics.PREFIX + "kept" + number;
        this.chance = new Chance(cluster.universe().seed(), "kept topic", number);
        this.client = new WireClient(cluster, name);
        this.keeping = number == 0 ? Keeping.LAST_OF_EACH_KEY : Keeping.values()[chance.below(2)];
        this.missing = name + " does not take its records";
    }

    String name() {
        return name;
    }

    void create(WireClient by, Task then) {
        var settings = new HashMap<>(Map.of("min.cleanable.dirty.ratio", "0", "compression.type", "producer",
                "cleanup.policy", chance.below(2) == 0 ? "compact" : "compact,delete", "min.compaction.lag.ms", "0",
                "segment.ms", "500", "segment.jitter.ms", "" + (chance.below(2) == 0 ? 0 : never()),
                "segment.bytes", "" + Integer.MAX_VALUE, "segment.index.bytes", "" + (1 << 16),
                "max.compaction.lag.ms", "" + Long.MAX_VALUE, "max.message.bytes", "" + Integer.MAX_VALUE));
        for (String each : List.of("retention.ms", "retention.bytes", "delete.retention.ms", "flush.ms",
                "file.delete.delay.ms", "message.timestamp.before.max.ms", "message.timestamp.after.max.ms")) {
            settings.put(each, "" + never());
        }
        if (keeping == Keeping.ALL) settings.put("min.compaction.lag.ms", "" + never());
        if (keeping == Keeping.ALL_IN_ONE_SEGMENT) {
            settings.putAll(Map.of("segment.ms", "" + never(), "min.compaction.lag.ms", "" + Long.MAX_VALUE));
        }
        WildTopics.create(cluster, by, name, 1, settings, then);
    }

    private long never() {
        return NEVER[chance.below(NEVER.length)];
    }

    void start() {
        client.start(this::write);
    }

    /// Makes the next batch a large one.
    void writeLargeBatch(Chance by) {
        documents = 1 + by.below(DOCUMENTS_MAX);
    }

    /// Ends with a few more batches, which let the others be compacted.
    void quiet() {
        batchesLeft = 4;
    }

    private void write() {
        if (batchesLeft == 0) {
            readFrom(acknowledged.firstKey());
            return;
        }
        if (batchesLeft > 0) batchesLeft--;
        // Only a log that has records takes a producer that does not begin at 0.
        if (++batches == 2) sequence = Integer.MAX_VALUE - chance.below(20);
        var builder = new BatchBuilder();
        var records = new ArrayList<Written>();
        boolean isLarge = documents > 0;
        for (int left = isLarge ? documents : 1 + chance.below(3); left > 0; left--) {
            // The first two batches and many others have key 0, so there is always something to compact.
            int key = batches <= 2 ? 0 : isLarge || chance.below(3) == 0 ? keys++ : chance.below(KEYS);
            boolean isTombstone = !isLarge && chance.below(3) == 0;
            builder.append(client.wallMs(), ByteBuffer.allocate(Integer.BYTES).putInt(key).array(),
                    isTombstone ? null : isLarge ? document() : new byte[1]);
            records.add(new Written(key, isTombstone));
        }
        // A later record replaces one of the documents, so that compaction has to rewrite their batch.
        if (isLarge) builder.append(client.wallMs(), new byte[Integer.BYTES], new byte[1]);
        if (isLarge) records.add(new Written(0, false));
        documents = 0;
        Codec codec = isLarge ? Codec.values()[1 + chance.below(Codec.values().length - 1)] : Codec.NONE;
        send(WildTopics.built(builder, Head.DEFAULT.withCompression(Compression.of(codec))
                .withProducer(PRODUCER_ID + Math.min(batches, 2), (short) 0, sequence)), records, isLarge);
    }

    private byte[] document() {
        ByteBuffer document = ByteBuffer.allocate(DOCUMENT_BYTES);
        while (document.position() < DOCUMENT_BYTES / COMPRESSION_RATIO) document.putLong(chance.bits());
        return document.array();
    }

    private void send(ByteBuffer batch, List<Written> records, boolean isLarge) {
        client.insist(() -> cluster.leaderEndpoint(name, 0), WildTopics.produce(name, batch),
                WildTopics.PRODUCE_VERSION, ProduceResponse.class, response -> {
                    ProduceResponse.Partition result = WildTopics.result(response);
                    missing = name + " refuses a batch with " + Errors.name(result.errorCode()) + ": "
                            + result.errorMessage();
                    return result.errorCode() == Errors.NONE;
                }, response -> {
                    long offset = WildTopics.result(response).baseOffset();
                    for (Written each : records) acknowledged.put(offset++, each);
                    sequence = sequence + records.size() & Integer.MAX_VALUE;
                    if (isLarge) cluster.reached("a large batch was written");
                    if (batches > 1 && sequence < records.size()) cluster.reached("a sequence wrapped");
                    client.later(chance.tail(PAUSE_MS), this::write);
                });
    }

    private void readFrom(long offset) {
        missing = name + " cannot be read at offset " + offset;
        var request = RequestFields.build(Api.FETCH, FETCH_VERSION, Conversations.pairs("topic", name,
                "fetchOffset", offset, "maxBytes", 1 << 20, "partitionMaxBytes", 1 << 20,
                "forgottenTopicsData", List.of()), WrongNumbers.NONE);
        client.insist(() -> cluster.leaderEndpoint(name, 0), request, FETCH_VERSION, FetchResponse.class, response -> {
            FetchResponse.Partition result = result(response);
            cluster.check(result == null || result.logStartOffset() <= acknowledged.firstKey(), "I88",
                    name + " is to keep all, and has deleted its first records");
            return result != null && result.errorCode() == Errors.NONE && result.records().hasRemaining();
        }, response -> {
            long next = take(result(response).records(), offset);
            if (next <= acknowledged.lastKey()) readFrom(next);
            else audit();
        });
    }

    private static FetchResponse.Partition result(FetchResponse response) {
        return response.responses().isEmpty() ? null : response.responses().getFirst().partitions().getFirst();
    }

    /// @return the offset after these batches
    private long take(ByteBuffer bytes, long from) {
        long next = from;
        try (var records = new Records()) {
            for (Batches all = new Batches().over(bytes); all.next(); next = all.batch().nextOffset()) {
                for (records.over(all.batch()); records.next(); ) {
                    read.put(records.offset(), new Written(ByteBuffer.wrap(records.keyBytes()).getInt(),
                            !records.hasValue()));
                }
            }
        }
        return next;
    }

    private void audit() {
        var last = new HashMap<Integer, Long>();
        acknowledged.forEach((offset, record) -> last.put(record.key, offset));
        acknowledged.forEach((offset, record) -> cluster.check(read.containsKey(offset)
                || keeping == Keeping.LAST_OF_EACH_KEY && last.get(record.key) > offset, "I88",
                name + " is to keep " + keeping + ", and has lost " + record + " at offset " + offset));
        cluster.check(acknowledged.entrySet().containsAll(read.entrySet()), "I88",
                name + " has records that were not acknowledged at their offsets");
        if (keeping == Keeping.ALL_IN_ONE_SEGMENT) checkSegments();
        boolean isCompacted = !read.containsKey(acknowledged.firstKey());
        read.clear();
        missing = isCompacted || keeping != Keeping.LAST_OF_EACH_KEY ? "" : "I88: " + name + " is not compacted";
        if (missing.isEmpty()) return;
        client.later(2 * PAUSE_MS, () -> readFrom(acknowledged.firstKey()));
    }

    private void checkSegments() {
        for (int id = 1; id <= cluster.brokers(); id++) {
            long segments = cluster.disk(id).list(new Path(name + "-0")).stream()
                    .filter(each -> each.name().endsWith(".log")).count();
            cluster.check(segments <= SEGMENTS_MAX, "I88",
                    name + " is never to roll a segment, and has " + segments + " on n" + id);
        }
    }

    /// What keeps it from being audited; empty if it has been.
    String whatIsMissing() {
        return missing;
    }

    void vanish() {
        client.vanish(false);
    }
}
