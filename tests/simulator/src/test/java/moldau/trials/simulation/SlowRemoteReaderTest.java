package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FetchResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a broker downloads for a consumer that takes long between its fetches.
@Tag("long")
class SlowRemoteReaderTest extends TieredNodeFixture {
    private static final int RECORD_BYTES = 16_000;
    private static final int FETCH_BYTES = 64 << 10;

    /// The cache has room for two runs of 256 KB.
    @Test
    void readersOfMorePartitionsThanTheCacheHoldsCostLittleMoreThanTheyRead() {
        start(1 << 20);
        fill(4, 100);

        assertDownloadsAreNearWhatIsRead(4, 100, 3 * SECOND);
    }

    /// Runs have 512 KB, and the reader needs 80 seconds for one.
    @Test
    void aReaderThatOutlastsItsRunsCostsLittleMoreThanItReads() {
        start(8 << 20);
        fill(1, 200);

        assertDownloadsAreNearWhatIsRead(1, 200, 10 * SECOND);
    }

    private void assertDownloadsAreNearWhatIsRead(int partitions, int records, long pauseNanos) {
        long[] positions = new long[partitions];
        for (int turn = 0; Arrays.stream(positions).anyMatch(each -> each < records); turn++) {
            assertTrue(turn < partitions * records, () -> "the reader stays at " + Arrays.toString(positions));
            fetch(positions, records, turn);
            universe.run(pauseNanos);
        }
        double ratio = store.downloadedBytes() / ((double) partitions * records * RECORD_BYTES);
        assertTrue(ratio > 0.9 && ratio < 1.5, ratio + " times the records' bytes were downloaded");
    }

    /// Partitions take turns at the head of the request, as in a fetch session.
    private void fetch(long[] positions, int records, int turn) {
        var rows = new ArrayList<FetchRequest.Partition>();
        for (int i = 0; i < positions.length; i++) {
            int index = (turn + i) % positions.length;
            if (positions[index] >= records) continue;
            rows.add(FetchRequest.Partition.DEFAULT.withPartition(index).withFetchOffset(positions[index])
                    .withPartitionMaxBytes(FETCH_BYTES));
        }
        var response = (FetchResponse) ask(FetchRequest.DEFAULT.withMaxWaitMs(500).withMinBytes(1)
                .withTopics(List.of(new FetchRequest.Topic(TOPIC, topicId, rows))));
        for (FetchResponse.Partition row : response.responses().getFirst().partitions()) {
            assertEquals(Errors.NONE, row.errorCode());
            if (row.records() == null) continue;
            for (var all = new Batches().over(row.records()); all.next(); ) {
                assertEquals(positions[row.partitionIndex()]++, all.batch().baseOffset());
            }
        }
    }

    /// Writes one record to a batch, and waits until only remote storage has them.
    private void fill(int partitions, int records) {
        Producer producer = createTopic(partitions);
        clients.loops().data(0).insist(() -> {
            for (int i = 0; i < partitions * records; i++) {
                producer.send(new Event(TOPIC, i % partitions, Event.NOW, null, new byte[RECORD_BYTES], List.of()));
            }
        });
        universe.run(20 * SECOND);
    }
}
