package moldau.trials.mirrors;

import static moldau.trials.mirrors.MirrorSide.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.StreamSupport;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.AdminShareOffsets.Standing;
import moldau.client.engine.admin.ClusterAdmin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A share group skips no record when it moves to another cluster.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class MirroredQueuesTest {
    private static final String GROUP = "workers";
    private static final TopicPartition FIRST = new TopicPartition("jobs", 0);
    private static final TopicPartition ADDED = new TopicPartition("jobs", 1);

    @TempDir
    Path home;
    private final MirrorNodes nodes = new MirrorNodes();
    private MirrorSide west;
    private MirrorSide east;

    @BeforeEach
    void start() throws Exception {
        west = new MirrorSide(nodes.start(home.resolve("west"), "", Map.of()).bootstrapServers());
        east = new MirrorSide(nodes.start(home.resolve("east"), "", Map.of()).bootstrapServers());
        west.moldau("topic", "create", "jobs", "-p", "1").orFail();
        west.write("jobs", 1, "waiting");
        try (ClusterAdmin admin = open(west)) {
            assertEquals(Map.of(), admin.shareOffsets().alter(GROUP, Map.of(FIRST, 0L)));
        }
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aPartitionThatWasAddedWhileTheGroupWasStoppedIsMirroredWithAllItsWork() throws Exception {
        try (var admin = west.admin(); var producer = west.producer()) {
            admin.createPartitions(Map.of("jobs", NewPartitions.increaseTo(2))).all().get();
            producer.send(new ProducerRecord<>("jobs", ADDED.partition(), "k", "waiting")).get();
        }

        east.moldau("mirror", "create", "dr", "--from", west.address()).orFail();
        east.awaitStatus("jobs-1 copying 0 1 1");
        east.moldau("mirror", "promote", "dr", "--still", "0s").orFail();

        assertEquals(0, standing(east, ADDED).start());
    }

    @Test
    void aFailbackForgetsTheAcknowledgementsOfTheRecordsThatItTruncates() throws Exception {
        east.moldau("mirror", "create", "dr", "--from", west.address()).orFail();
        east.awaitStatus("jobs-0 copying 0 1 1");
        east.moldau("mirror", "promote", "dr", "--still", "0s", "--leave-source-open").orFail();
        west.write("jobs", 1, "never copied");
        finishOnlyTheSecondRecord();
        east.write("jobs", 1, "since");

        west.moldau("mirror", "create", "back", "--from", east.address(), "--failback").orFail();
        west.awaitStatus("Offsets 1 to 1 hold records that the source does not have");
        await(() -> "the truncation",
                () -> west.moldau("mirror", "resume", "back", "--truncate", "" + home.resolve("saved")).exit() == 0);
        west.moldau("mirror", "promote", "back", "--still", "0s").orFail();

        var after = new AtomicReference<Standing>();
        await(() -> "the lag", () -> after.updateAndGet(_ -> standing(west, FIRST)).lag() >= 0);
        try (ClusterAdmin admin = open(west)) {
            assertEquals(admin.offsets().at(List.of(FIRST), AdminOffsets.LATEST).get(FIRST), after.get().lag(),
                    "none is finished");
        }
    }

    /// The first record stays unfinished, as one that is to be tried again, and so the start offset stays too.
    private void finishOnlyTheSecondRecord() throws Exception {
        try (var worker = new KafkaShareConsumer<>(
                west.settings("group.id", GROUP, "share.acknowledgement.mode", "explicit"),
                new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            await(() -> "the second record", () -> {
                var records = worker.poll(Duration.ofMillis(100));
                records.forEach(each -> worker.acknowledge(
                        each, each.offset() == 0 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT));
                worker.commitSync();
                return StreamSupport.stream(records.spliterator(), false).anyMatch(each -> each.offset() == 1);
            });
        }
        await(() -> "the acknowledgement", () -> standing(west, FIRST).lag() == 1);
    }

    private static Standing standing(MirrorSide side, TopicPartition partition) {
        try (ClusterAdmin admin = open(side)) {
            return admin.shareOffsets().offsets(GROUP, List.of(partition)).get(partition);
        }
    }

    private static ClusterAdmin open(MirrorSide side) {
        return ClusterAdmin.open(Map.of("bootstrap.servers", side.address()));
    }
}
