package moldau.swap.trials;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// A backlog, and the kind of program that works it off.
///
/// @param randomPercent how much of each value cannot be compressed
/// @param slowFrom the first of the records that take long
record DrawnBacklog(Work work, int partitions, int records, int recordBytes, int randomPercent, String codec,
        int batchBytes, int slowFrom, boolean isExactlyOnce) {

    static final String TOPIC = "backlog";

    enum Work { CONSUME, CONSUME_WITH_PAUSES, PRODUCE, FORWARD, AGGREGATE, RESTORE }

    /// Consecutive seeds take the kinds of work in turn.
    static DrawnBacklog of(long seed) {
        var random = new SplittableRandom(seed);
        Work work = Work.values()[Math.floorMod(seed, Work.values().length)];
        int partitions = 1 + random.nextInt(work == Work.AGGREGATE || work == Work.RESTORE ? 8 : 150);
        int recordBytes = 64 << random.nextInt(13);
        int records = Math.min(100_000, random.nextInt(10 << 20, 100 << 20) / recordBytes);
        String codec = List.of("none", "none", "gzip", "snappy", "lz4", "zstd").get(random.nextInt(6));
        // Gzip would spend most of the seed's time on random bytes.
        int randomPercent = codec.equals("gzip") || random.nextBoolean() ? 2 : 60;
        return new DrawnBacklog(work, partitions, records, recordBytes, randomPercent, codec,
                16_384 << random.nextInt(5), random.nextInt(records), random.nextBoolean());
    }

    /// Reads what [#toString] has written.
    static DrawnBacklog parse(String text) {
        String[] it = text.replaceAll("[^ ]*=|]", "").split(", ");
        return new DrawnBacklog(Work.valueOf(it[0]), Integer.parseInt(it[1]), Integer.parseInt(it[2]),
                Integer.parseInt(it[3]), Integer.parseInt(it[4]), it[5], Integer.parseInt(it[6]),
                Integer.parseInt(it[7]), Boolean.parseBoolean(it[8]));
    }

    /// Creates the topics, and writes the backlog unless that is the program's work.
    void prepare(String brokers) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1), new NewTopic("out", 3, (short) 1)))
                    .all().get();
        }
        if (work != Work.PRODUCE) write(brokers, () -> { });
    }

    /// @param written is called for each acknowledged record
    void write(String brokers, Runnable written) {
        Map<String, Object> settings = Map.of("bootstrap.servers", brokers, "compression.type", codec,
                "batch.size", batchBytes, "linger.ms", 100, "max.in.flight.requests.per.connection", 1);
        var random = new SplittableRandom(records);
        byte[] noise = new byte[recordBytes * randomPercent / 100];
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < records; i++) {
                random.nextBytes(noise);
                byte[] key = {(byte) (i % partitions), (byte) (i / partitions)};
                producer.send(new ProducerRecord<>(TOPIC, i % partitions, key, Arrays.copyOf(noise, recordBytes)),
                        (_, failure) -> {
                            if (failure == null) written.run();
                            else failure.printStackTrace();
                        });
            }
        }
    }

    long endOffset(int partition) {
        return Math.ceilDiv(records - partition, partitions);
    }
}
