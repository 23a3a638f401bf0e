package moldau.cli.race.generator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.SplittableRandom;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Compression;
import moldau.wire.batch.Head;

/// Batches that are built and compressed once. Only the header changes each time one is sent.
final class PreparedBatches {
    private static final int RANDOM_BYTES = 1024;
    /// The byte offsets of the two timestamps in a batch header. [Batch] has no method that sets both.
    private static final int AT_BASE_TIMESTAMP = 27;
    private static final int AT_MAX_TIMESTAMP = 35;
    private static final String[] EVENTS = {"view", "cart", "paid", "sent"};
    /// All fields have a fixed width, so that all values have one size.
    private static final String JSON = """
            {"id":"%016x","event":"%s","user":"user-%06d","session":"%08x","page":"/products/%05d",\
            "referrer":"https://shop.example/search","agent":"Mozilla/5.0 (X11; Linux x86_64)",\
            "cents":%d,"currency":"EUR","time":%d}""";

    private final ByteBuffer[] batches;
    private final Batch view = new Batch();
    private final SplittableRandom random = new SplittableRandom(1);
    private final int valueBytes;
    private int next;

    PreparedBatches(Traffic traffic) {
        valueBytes = value(traffic.codec()).length;
        batches = new ByteBuffer[traffic.batchesPerRequest()];
        try (var builder = new BatchBuilder()) {
            for (int i = 0; i < batches.length; i++) {
                builder.begin();
                while (builder.count() < traffic.recordsPerBatch()) builder.append(0, null, value(traffic.codec()));
                ByteBuffer built = builder.build(Head.DEFAULT.withCompression(Compression.of(traffic.codec())));
                batches[i] = ByteBuffer.allocateDirect(built.remaining()).put(built).flip();
            }
        }
    }

    private byte[] value(Codec codec) {
        if (codec == Codec.NONE) {
            byte[] value = new byte[RANDOM_BYTES];
            random.nextBytes(value);
            return value;
        }
        return String.format(Locale.ROOT, JSON, random.nextLong(), EVENTS[random.nextInt(EVENTS.length)],
                random.nextInt(1_000_000), random.nextInt(), random.nextInt(100_000), random.nextInt(1000, 10_000),
                1_700_000_000_000L + random.nextInt(60_000)).getBytes(StandardCharsets.UTF_8);
    }

    /// The size of each record's value, before compression.
    int valueBytes() {
        return valueBytes;
    }

    /// Returns a batch that is borrowed until the request that it belongs to has been written.
    ByteBuffer next(ProducerId producer, int sequence, long timestampMs) {
        ByteBuffer batch = batches[next];
        next = (next + 1) % batches.length;
        batch.putLong(AT_BASE_TIMESTAMP, timestampMs).putLong(AT_MAX_TIMESTAMP, timestampMs);
        view.wrap(batch).patchProducer(producer.id(), producer.epoch(), sequence);
        return batch;
    }
}
