package moldau.trials.shapes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.consumer.FetchedBatches;
import moldau.client.engine.consumer.HandedOut;
import moldau.client.engine.consumer.Shape;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Bookkeeping;
import moldau.wire.batch.Records;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;

/// Reads with version 10 of Fetch and without a session, and requires that no response has [Bookkeeping].
final class StrictReader {
    private static final short VERSION = 10;
    private static final byte READ_COMMITTED = 1;
    private static final Shape<String> LINE = (partition, _, at) ->
            partition.topic() + " " + at.offset() + " " + new String(at.keyBytes(), StandardCharsets.UTF_8);

    private StrictReader() {}

    /// As [ForeignReader#read].
    static List<String> read(ClusterAdmin admin, String topic, int fetchBytes) {
        var partition = new TopicPartition(topic, 0);
        var lines = new ArrayList<String>();
        long offset = admin.offsets().at(List.of(partition), AdminOffsets.EARLIEST).get(partition);
        long end = admin.offsets().at(List.of(partition), AdminOffsets.LATEST).get(partition);
        try (var records = new Records()) {
            while (offset < end) {
                FetchResponse.Partition row = fetch(admin, topic, offset, fetchBytes);
                for (var all = new Batches().over(row.records()); all.next(); ) {
                    assertFalse(Bookkeeping.is(all.batch()), topic + ": " + all.batch());
                }
                var fetched = new FetchedBatches<>(partition, row.records(), offset, row.abortedTransactions(), true,
                        new HandedOut.AsRecords<>(LINE));
                Stream.generate(() -> fetched.next(records)).takeWhile(Objects::nonNull).forEach(lines::add);
                assertTrue(fetched.position() > offset, topic + " gives nothing at offset " + offset);
                offset = fetched.position();
            }
        }
        return lines;
    }

    private static FetchResponse.Partition fetch(ClusterAdmin admin, String topic, long offset, int bytes) {
        var request = FetchRequest.DEFAULT.withIsolationLevel(READ_COMMITTED).withMinBytes(1).withMaxWaitMs(25_000)
                .withTopics(List.of(FetchRequest.Topic.DEFAULT.withTopic(topic).withPartitions(
                        List.of(FetchRequest.Partition.DEFAULT.withFetchOffset(offset).withPartitionMaxBytes(bytes)))));
        var response = admin.links().await(admin.links().ask(admin.bootstrap().getFirst(), request, VERSION));
        return ((FetchResponse) response).responses().getFirst().partitions().getFirst();
    }
}
