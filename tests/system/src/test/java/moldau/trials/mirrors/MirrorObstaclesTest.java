package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.server.NodeServer;
import moldau.wire.mirror.MirrorDefinition;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a mirror still copies, and what its commands say, while a part of it gets nowhere.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class MirrorObstaclesTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final MirrorNodes nodes = new MirrorNodes();
    private NodeServer old;
    private NodeServer copy;
    private MirrorSide source;
    private MirrorSide target;

    @BeforeEach
    void start(@TempDir Path home) {
        old = nodes.start(home.resolve("source"), "", Map.of());
        copy = nodes.start(home.resolve("target"), "", Map.of());
        source = new MirrorSide(old.bootstrapServers());
        target = new MirrorSide(copy.bootstrapServers());
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void assertFails(String text, String command) {
        MirrorSide.Printed printed = target.moldau(command.split(" "));
        assertTrue(printed.exit() != 0 && printed.text().contains(text), printed.toString());
    }

    @Test
    void aRegistryThatDoesNotAnswerHoldsUpOnlyTheSchemasAndThePromotion() throws Exception {
        var asked = new CompletableFuture<Void>();
        var answered = new CompletableFuture<Void>();
        copy.node().importSchemasBy((_, _) -> {
            asked.complete(null);
            return answered;
        });
        target.moldau("mirror", "create", "dr", "--from", source.address(),
                "--schemas-from", old.consoleAddress().orElseThrow()).orFail();
        MirrorSide.await(() -> "an import", asked::isDone);

        source.moldau("topic", "create", "orders", "-p", "1").orFail();
        source.write("orders", 3, "x");
        try (ClusterAdmin there = ClusterAdmin.open(old.clientSettings()); ClusterAdmin here =
                ClusterAdmin.open(copy.clientSettings())) {
            there.groupOffsets().commit("billing", Map.of(ORDERS, 2L));
            MirrorSide.await(() -> "the offset", () -> here.groupOffsets().committed("billing").values().stream()
                    .anyMatch(each -> each.offset() == 2));
        }

        String status = target.moldau("mirror", "status").orFail();
        assertTrue(status.matches("(?s).*behind: topics \\d.*, groups \\d.*, access \\d.*, schemas \\?.*"), status);
        assertTrue(target.moldau("mirror", "status", "-o", "json").orFail()
                .contains("{\"name\":\"schemas\",\"lagMs\":null}"));
        assertFails("schemas", "mirror promote dr --still 0s --timeout 0s");
        assertFails("schemas", "mirror promote dr --still 0s --timeout 4s");
        answered.complete(null);
        target.moldau("mirror", "promote", "dr", "--still", "0s").orFail();
    }

    @Test
    void aCheckThatComparedNothingFails() throws Exception {
        target.moldau("mirror", "create", "dr", "--from", source.address()).orFail();
        assertFails("no records were compared, because the mirror has no topic", "mirror promote dr --dry-run");

        source.moldau("topic", "create", "orders", "-p", "1").orFail();
        target.awaitStatus("orders-0 copying");
        target.moldau("mirror", "verify", "dr").orFail();
        target.moldau("mirror", "pause", "dr").orFail();
        source.write("orders", 3, "x");

        assertFails("no records were compared, because none has been copied yet", "mirror verify dr");
    }

    @Test
    void aCheckThatSawAStuckPartitionFails() throws Exception {
        source.moldau("topic", "create", "orders", "-p", "1").orFail();
        source.write("orders", 3, "x");
        target.moldau("mirror", "create", "dr", "--from", source.address()).orFail();
        target.awaitStatus("orders-0 copying 0 3");

        try (ClusterAdmin here = ClusterAdmin.open(copy.clientSettings())) {
            String key = MirrorDefinition.key("dr", MirrorDefinition.CLIENT + "security.protocol");
            here.configs().alter(AdminConfigs.BROKER, "", List.of(new ConfigOp(key, ConfigOp.SET, "SASL_PLAINTEXT")));
        }
        target.awaitStatus("orders-0 waiting");

        assertFails("stuck: orders-0: ", "mirror verify dr --topic orders");
    }

    @Test
    void partitionsThatFillAFetchHideNoRecordsOfTheOthers() throws Exception {
        source.moldau("topic", "create", "orders", "-p", "9").orFail();
        try (var producer = source.producer()) {
            for (int i = 0; i < 9 * 5; i++) {
                producer.send(new ProducerRecord<>("orders", i % 9, "k", "x".repeat(i % 3 == 1 ? 600_000 : 1))).get();
            }
        }
        target.moldau("mirror", "create", "dr", "--from", source.address()).orFail();
        for (int i = 0; i < 9; i++) target.awaitStatus("orders-" + i + " copying 0 5");

        String verified = target.moldau("mirror", "verify", "dr").orFail();

        assertEquals(9, verified.lines().filter(it -> it.matches("orders-\\d +0-4 +5 +equal *")).count(), verified);
    }
}
