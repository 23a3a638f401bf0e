package moldau.trials.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.http.CallerClients;
import moldau.status.GroupSurvey;
import moldau.status.WrittenAt;
import moldau.test.Moldau;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The lag in time on which warnings depend, where a lag has no record and where one look cannot read all records.
@Tag("long")
@Tag("services")
@Timeout(180)
class LagInTimeTest {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();
    private static final int LOOKS_MAX = 100;
    /// More than one look reads.
    private static final int MANY = 510;

    private final Moldau broker = Moldau.builder().start();
    private final CallerClients cluster = new CallerClients(broker.bootstrapServers());
    private final ClusterAdmin admin = cluster.admin();
    private final int brokerId = admin.nodes().describe().brokers().getFirst().brokerId();
    private final GroupSurvey survey = new GroupSurvey(cluster::recordTimes);

    @AfterEach
    void stop() {
        cluster.close();
        broker.close();
    }

    @Test
    void aTransactionMarkerNeitherHidesALagNorProlongsIt() throws Exception {
        TopicPartition paid = createWithOldRecords("paid", 1, 0).getFirst();
        TopicPartition orders = createWithOldRecords("orders", 1, 1).getFirst();
        try (Producer producer = Producer.open(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", "payer"))) {
            producer.initTransactions();
            producer.send(Event.of("paid", null, new byte[1])).join();
            producer.commitTransaction();
        }
        ConsoleOfTwo.await(2L, () -> admin.offsets().at(List.of(paid), AdminOffsets.LATEST).get(paid));

        // Many clients commit the offset behind their last record, which is that of the marker.
        admin.groupOffsets().commit("billing", Map.of(paid, 1L, orders, 0L));
        lookUntil(_ -> fare("billing").behindMs() >= HOUR_MS);
        admin.groupOffsets().commit("billing", Map.of(orders, 1L));
        lookUntil(_ -> fare("billing").behindMs() == 0);

        write(paid.topic(), 1, 1);
        lookUntil(_ -> fare("billing").behindMs() >= HOUR_MS);
    }

    @Test
    void anOpenTransactionIsLagUntilItAborts() {
        TopicPartition paid = createWithOldRecords("paid", 1, 0).getFirst();
        admin.groupOffsets().commit("billing", Map.of(paid, 0L));
        try (Producer producer = Producer.open(
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", "payer"))) {
            producer.initTransactions();
            long timeMs = System.currentTimeMillis() - 2 * HOUR_MS;
            producer.send(new Event("paid", 0, timeMs, null, new byte[1], List.of())).join();
            lookUntil(_ -> fare("billing").behindMs() >= HOUR_MS);
            producer.abortTransaction();
        }
        lookUntil(_ -> fare("billing").behindMs() == 0);
        write("paid", 1, 1);
        lookUntil(_ -> fare("billing").behindMs() >= HOUR_MS);
    }

    @Test
    void aGroupIsNotBehindDeletedRecordsButIsBehindTheNextOne() {
        TopicPartition emptied = createWithOldRecords("emptied", 1, 2).getFirst();
        admin.groupOffsets().commit("forgotten", Map.of(emptied, 0L));
        admin.offsets().deleteRecords(Map.of(emptied, 2L)).await().all();

        lookUntil(_ -> fare("forgotten").behindMs() == 0);
        write(emptied.topic(), 1, 1);
        lookUntil(_ -> fare("forgotten").behindMs() >= HOUR_MS);
        assertEquals(1, fare("forgotten").lag());
    }

    @Test
    void aGroupThatMovesInManyPartitionsIsMeasuredAndHidesNoneThatStandsStill() {
        List<TopicPartition> wide = createWithOldRecords("wide", MANY, 3);
        lookUntil(look -> {
            commit("slow", wide, look % 2);
            return fare("slow").behindMs() >= HOUR_MS;
        });

        var times = new WrittenAt(cluster::recordTimes);
        Map<TopicPartition, Long> ends = admin.offsets().at(wide, AdminOffsets.LATEST);
        lookUntil(look -> {
            var offsets = new TreeSet<>(List.of(look % 2L, 2L));
            times.learn(wide.stream().collect(Collectors.toMap(each -> each, _ -> offsets)), ends);
            return wide.stream().allMatch(each -> times.of(each, 2) > 0);
        });
    }

    private List<TopicPartition> createWithOldRecords(String topic, int partitions, int recordsEach) {
        admin.topics().create(new TopicSpec(topic, partitions, (short) 1, Map.of()), false);
        write(topic, partitions, recordsEach);
        return admin.topics().partitions(topic);
    }

    private void write(String topic, int partitions, int recordsEach) {
        long timeMs = System.currentTimeMillis() - 2 * HOUR_MS;
        try (Producer producer = Producer.open(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            for (int i = 0; i < partitions * recordsEach; i++) {
                producer.send(new Event(topic, i % partitions, timeMs, null, new byte[1], List.of()));
            }
            producer.flush();
        }
    }

    private void commit(String group, List<TopicPartition> partitions, long offset) {
        admin.groupOffsets().commit(group, partitions.stream().collect(Collectors.toMap(each -> each, _ -> offset)));
    }

    private GroupSurvey.GroupStats fare(String group) {
        return survey.look(admin, List.of(brokerId)).all().stream().filter(each -> each.group().equals(group))
                .findFirst().orElseThrow();
    }

    /// @param holds is given the number of the look
    private static void lookUntil(IntPredicate holds) {
        for (int look = 0; !holds.test(look); look++) assertTrue(look < LOOKS_MAX, "not after " + look + " looks");
    }
}
