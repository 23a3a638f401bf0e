package moldau.server.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import moldau.base.Containment.Part;
import moldau.base.fault.Planted;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.server.client.NodeConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BackupScheduleTest {
    @TempDir
    Path home;

    @Test
    void aMissingMountIsShownAndABugIsReportedAndBackupsGoOnAfterBoth() throws Exception {
        Path mount = home.resolve("mount");
        var read = (NodeSettings.Read.Good) NodeSettings.development(Map.of("log.dirs", home.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "moldau.backup.to", mount.resolve("backups").toString(), "moldau.backup.interval.ms", "1000"));
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            Node node = Node.start(world, read.node(), "");
            String address = node.listeners().stream().filter(each -> !each.controller()).findFirst().orElseThrow()
                    .bound().toString();
            var hasBug = new AtomicBoolean(true);
            try (var cluster = new NodeConnection(() -> {
                if (hasBug.getAndSet(false)) throw new Planted("connecting");
                return Map.of("bootstrap.servers", address);
            }); var schedule = new BackupSchedule(world, node, cluster).start()) {
                await(() -> schedule.status().failure() != null);
                assertTrue(schedule.status().failure().contains("its parent must exist"), schedule.status()::toString);
                assertEquals(0, node.containment().count());

                Files.createDirectory(mount);
                await(() -> !schedule.status().backups().isEmpty() && schedule.status().failure() == null);

                assertEquals(1, node.containment().count(Part.JOB));
            } finally {
                node.stop();
            }
        }
    }

    @Test
    void theBackupOfAnotherClusterDoesNotStandInForAScheduledOne() throws Exception {
        String location = home.resolve("backups").toString();
        var read = (NodeSettings.Read.Good) NodeSettings.development(Map.of("log.dirs", home.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.backup.to", location));
        writeManifest(location, "20200101T000000.000Z", "another", System.currentTimeMillis());
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            Node node = Node.start(world, read.node(), "");
            String address = node.listeners().stream().filter(each -> !each.controller()).findFirst().orElseThrow()
                    .bound().toString();
            try (var cluster = new NodeConnection(() -> Map.of("bootstrap.servers", address));
                    var schedule = new BackupSchedule(world, node, cluster).start()) {
                await(() -> schedule.status().failure() != null || !schedule.status().backups().isEmpty());

                assertEquals(List.of(), schedule.status().backups());
                assertTrue(schedule.status().failure().contains("of another cluster"), schedule.status()::toString);
            } finally {
                node.stop();
            }
        }
    }

    @Test
    void aBackupFromAClockThatRanAheadDoesNotEndTheScheduleSilently() throws Exception {
        String location = home.resolve("backups").toString();
        var read = (NodeSettings.Read.Good) NodeSettings.development(Map.of("log.dirs", home.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "moldau.backup.to", location));
        try (var world = new OsWorld(OsWorld.Options.standard())) {
            Node node = Node.start(world, read.node(), "");
            String address = node.listeners().stream().filter(each -> !each.controller()).findFirst().orElseThrow()
                    .bound().toString();
            try (var cluster = new NodeConnection(() -> Map.of("bootstrap.servers", address));
                    var schedule = new BackupSchedule(world, node, cluster)) {
                await(() -> node.ready().isDone());
                writeManifest(location, "29990101T000000.000Z", node.clusterId(),
                        Instant.parse("2999-01-01T00:00:00Z").toEpochMilli());
                schedule.start();
                await(() -> schedule.status().failure() != null);

                assertTrue(schedule.status().failure().contains("this machine's clock"), schedule.status()::toString);
            } finally {
                node.stop();
            }
        }
    }

    private static void writeManifest(String location, String id, String clusterId, long startedMs) throws Exception {
        String first = """
                {"format":"moldau-backup","version":1,"id":"%1$s","clusterId":"%2$s",\
                "startedMs":%3$d,"finishedMs":%3$d,"topicCount":0,"bytes":0,"newBytes":0,"selection":".*"}
                """.formatted(id, clusterId, startedMs);
        String sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(first.getBytes(UTF_8)));
        Files.writeString(Files.createDirectories(Path.of(location, "backups")).resolve(id + ".jsonl"),
                first + "{\"sha256\":\"" + sum + "\"}\n");
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) Thread.sleep(10);
    }
}
